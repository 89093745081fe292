package io.rpcnet.internal.codec.jackson;

import java.util.function.BiFunction;

import tools.jackson.databind.DatabindContext;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.type.TypeFactory;
import tools.jackson.databind.util.Converter;

/**
 * Converts between a type of another library and the model in which it is sent.
 *
 * @param from the type of the input
 * @param to the type of the output
 * @param function converts a value
 */
public record ModelConverter(JavaType from, JavaType to,
		BiFunction<DatabindContext, Object, Object> function) implements Converter<Object, Object> {

	@Override
	public Object convert(DeserializationContext context, Object value) {
		return this.function.apply(context, value);
	}

	@Override
	public Object convert(SerializationContext context, Object value) {
		return this.function.apply(context, value);
	}

	@Override
	public JavaType getInputType(TypeFactory types) {
		return this.from;
	}

	@Override
	public JavaType getOutputType(TypeFactory types) {
		return this.to;
	}

}
