package io.rpcnet.internal.codec.jackson.support;

import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.ser.impl.UnknownSerializer;

/**
 * The only caller of the methods that Jackson reserves for its own tests. Spring Boot may
 * upgrade Jackson to a version without them, so callers treat a {@link LinkageError} like
 * a type that cannot be inspected.
 */
public final class JacksonInternals {

	private JacksonInternals() {
	}

	public static SerializationContext serializationContext(ObjectMapper mapper) {
		return mapper._serializationContext();
	}

	public static DeserializationContext deserializationContext(ObjectMapper mapper) {
		return mapper._deserializationContext();
	}

	/** Return whether a serializer writes objects without any field. */
	public static boolean writesNothing(ValueSerializer<?> serializer) {
		return serializer instanceof UnknownSerializer;
	}

}
