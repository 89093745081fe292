package io.rpcnet.internal.codec.jackson;

import java.util.Objects;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DatabindContext;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.deser.Deserializers;
import tools.jackson.databind.deser.std.StdConvertingDeserializer;
import tools.jackson.databind.ser.ValueSerializerModifier;
import tools.jackson.databind.ser.bean.BeanSerializerBase;
import tools.jackson.databind.ser.std.StdConvertingSerializer;

import io.rpcnet.internal.codec.jackson.support.DeclaredType;
import io.rpcnet.internal.codec.jackson.support.WrappingSerializer;

/**
 * Sends types of another library as records, their models. The declared type selects the
 * model. A subclass of the application, or a type that a module or mixin handles, keeps
 * its own shape.
 */
abstract class ModelTypes extends ValueSerializerModifier implements Deserializers {

	private static final long serialVersionUID = 1L;

	/** Return whether values of a class have a model under any of their supertypes. */
	abstract boolean covers(Class<?> actual);

	/** Return the class of the model, or null if a type keeps its own shape. */
	abstract @Nullable Class<?> modelOf(Class<?> declared);

	abstract Object toModel(Object value, JavaType model, DatabindContext context);

	abstract Object fromModel(Object model, JavaType type, DatabindContext context);

	/** Return the type that selects the model of a value in a place. */
	JavaType declared(JavaType actual, JavaType place) {
		return actual.isTypeOrSubTypeOf(place.getRawClass()) ? place : actual;
	}

	final void addTo(JacksonModule.SetupContext context) {
		context.addSerializerModifier(this).addDeserializers(this);
	}

	private @Nullable JavaType model(JavaType type, MapperConfig<?> config) {
		Class<?> model = modelOf(type.getRawClass());
		if (model == null || config.findMixInClassFor(type.getRawClass()) != null) {
			return null;
		}
		return (model.getTypeParameters().length == 0) ? config.constructType(model)
				: config.getTypeFactory().constructParametricType(model, type.containedTypeOrUnknown(0));
	}

	@Override
	public ValueSerializer<?> modifySerializer(SerializationConfig config, BeanDescription.Supplier description,
			ValueSerializer<?> serializer) {
		JavaType type = description.getType();
		return (serializer instanceof BeanSerializerBase && covers(type.getRawClass()))
				? new Serializer(serializer, type) : serializer;
	}

	@Override
	public @Nullable ValueDeserializer<?> findBeanDeserializer(JavaType type, DeserializationConfig config,
			BeanDescription.Supplier description) {
		JavaType model = model(type, config);
		return (model != null) ? new StdConvertingDeserializer<>(
				new ModelConverter(model, type, (context, value) -> fromModel(value, type, context))) : null;
	}

	@Override
	public boolean hasDeserializerFor(DeserializationConfig config, Class<?> type) {
		return modelOf(type) != null;
	}

	/**
	 * Replaces itself when Jackson prepares it for a place, which has the declared type.
	 */
	private final class Serializer extends WrappingSerializer {

		private final JavaType actual;

		private Serializer(ValueSerializer<?> bean, JavaType actual) {
			super(bean);
			this.actual = actual;
		}

		@Override
		protected ValueSerializer<Object> newDelegatingInstance(ValueSerializer<?> bean) {
			return new Serializer(bean, this.actual);
		}

		@Override
		public ValueSerializer<?> createContextual(SerializationContext context, @Nullable BeanProperty property) {
			JavaType place = DeclaredType
				.innermost(Objects.requireNonNullElse(DeclaredType.of(context, property), this.actual));
			JavaType declared = declared(this.actual, place);
			JavaType model = model(declared, context.getConfig());
			ValueSerializer<?> chosen = (model != null)
					? new StdConvertingSerializer(
							new ModelConverter(declared, model, (current, value) -> toModel(value, model, current)))
					: this._delegatee;
			return chosen.createContextual(context, property);
		}

	}

}
