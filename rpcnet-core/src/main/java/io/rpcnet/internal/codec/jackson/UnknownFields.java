package io.rpcnet.internal.codec.jackson;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.StringUtils;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.DeserializationProblemHandler;
import tools.jackson.databind.introspect.BeanPropertyDefinition;

import io.rpcnet.internal.codec.jackson.support.PrimitiveParameters;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.log.Printable;

/**
 * Names each received field that a class does not have, once. It is ignored, because the
 * other side may have a newer version of the class. It is rejected if it may be the
 * renamed form of a {@link PrimitiveParameters missing parameter}.
 * <p>
 * A class also does not read what its own getters compute. That is not logged.
 */
public final class UnknownFields extends DeserializationProblemHandler {

	private static final Logger logger = LoggerFactory.getLogger(UnknownFields.class);

	/** The attribute with the name of the contract. The details of errors have none. */
	public static final Object CONTRACT = UnknownFields.class;

	// Any peer can send any names
	private static final int MAX_NAMES = 50;

	private static final int LONGEST_NAME = 100;

	private final Map<Object, Set<String>> known = new ConcurrentHashMap<>();

	@Override
	public boolean handleUnknownProperty(DeserializationContext context, JsonParser parser,
			ValueDeserializer<?> deserializer, Object owner, String name) {
		Class<?> type = (owner instanceof Class<?> raw) ? raw : owner.getClass();
		String missing = PrimitiveParameters.findMissing(context, type, name, parser);
		if (missing != null
				&& !(context.getAttribute(CONTRACT) instanceof String contract && Contract.isBuiltIn(contract))) {
			throw new RejectedValueException(
					("%s lacks '%s' and has the unknown field '%3$s'. If the field was renamed, add @JsonAlias(\"%3$s\") to '%2$s' in the receiver's class. "
							+ "If the fields are unrelated, add @JsonIgnoreProperties(\"%3$s\") to that class")
						.formatted(type.getSimpleName(), missing,
								Printable.text(StringUtils.truncate(name, LONGEST_NAME))),
					type);
		}
		if (!parser.hasToken(JsonToken.VALUE_NULL) && isNew(type, name)
				&& !isWritten(context.introspectBeanDescription(context.constructType(type)), name)) {
			log(context, type.getName(), name);
		}
		return false;
	}

	/** Name a field that a protobuf message does not have. */
	void ofMessage(DeserializationContext context, String message, String name) {
		if (isNew(message, name)) {
			log(context, message, name);
		}
	}

	private boolean isNew(Object type, String name) {
		Set<String> names = this.known.computeIfAbsent(type, (key) -> ConcurrentHashMap.newKeySet());
		return names.size() < MAX_NAMES && name.length() <= LONGEST_NAME && !names.contains(name) && names.add(name);
	}

	private static void log(DeserializationContext context, String type, String name) {
		Object contract = context.getAttribute(CONTRACT);
		logger.info("Payloads of {} have a field '{}' that {} does not declare. The field is ignored",
				(contract != null) ? "'" + Printable.text(contract) + "'" : "a call", Printable.text(name), type);
	}

	/** Return whether a class writes a property, although it may not read it. */
	private static boolean isWritten(BeanDescription description, String name) {
		return description.findProperties()
			.stream()
			.filter(BeanPropertyDefinition::couldSerialize)
			.anyMatch((property) -> property.getName().equals(name));
	}

}
