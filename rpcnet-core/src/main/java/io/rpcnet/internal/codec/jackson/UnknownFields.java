package io.rpcnet.internal.codec.jackson;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.ReflectionUtils;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.DeserializationProblemHandler;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.util.TokenBuffer;

import io.rpcnet.internal.codec.jackson.support.LostProperties;
import io.rpcnet.internal.log.Printable;

/**
 * Names each received field that a class does not have, once. It is ignored, because the
 * other side may have a newer version of the class.
 * <p>
 * A class also does not read what its own getters compute. That is no news, unless the
 * object holds another value than the one that was sent.
 */
public final class UnknownFields extends DeserializationProblemHandler {

	private static final Logger logger = LoggerFactory.getLogger(UnknownFields.class);

	/** The reader attribute with the name of the contract, if it is known. */
	public static final Object CONTRACT = UnknownFields.class;

	// Any peer can send any names
	private static final int MAX_NAMES = 50;

	private static final int LONGEST_NAME = 100;

	private final Map<Class<?>, Set<String>> known = new ConcurrentHashMap<>();

	@Override
	public boolean handleUnknownProperty(DeserializationContext context, JsonParser parser,
			ValueDeserializer<?> deserializer, Object owner, String name) {
		Class<?> type = (owner instanceof Class<?> raw) ? raw : owner.getClass();
		if (context.getAttribute(Listener.class) instanceof Listener listener && name.length() <= LONGEST_NAME) {
			listener.unknown(context, type, name);
		}
		Set<String> names = this.known.computeIfAbsent(type, (key) -> ConcurrentHashMap.newKeySet());
		if (names.contains(name) || names.size() >= MAX_NAMES || name.length() > LONGEST_NAME
				|| parser.hasToken(JsonToken.VALUE_NULL) || !names.add(name)) {
			return false;
		}
		BeanDescription description = context.introspectBeanDescription(context.constructType(type));
		if (!isWritten(description, name)) {
			Object contract = context.getAttribute(CONTRACT);
			logger.info("Payloads of {} have a field '{}' that {} does not declare. The field is ignored",
					(contract != null) ? "'" + Printable.text(contract) + "'" : "a call", Printable.text(name),
					type.getName());
			return false;
		}
		Field field = FieldNames.ofProperty(description, name);
		if (field == null || owner == type || !Modifier.isFinal(field.getModifiers())) {
			return false;
		}
		compare(context, parser, owner, field);
		return true;
	}

	/** Return whether a class writes a property, although it may not read it. */
	public static boolean isWritten(BeanDescription description, String name) {
		return description.findProperties()
			.stream()
			.filter(BeanPropertyDefinition::couldSerialize)
			.anyMatch((property) -> property.getName().equals(name));
	}

	private static void compare(DeserializationContext context, JsonParser parser, Object owner, Field field) {
		TokenBuffer buffer = context.bufferAsCopyOfValue(parser);
		try (JsonParser copy = buffer.asParser(context)) {
			copy.nextToken();
			Object sent = context.readValue(copy, context.constructType(field.getGenericType()));
			ReflectionUtils.makeAccessible(field);
			if (sent != null && isComparable(sent.getClass()) && !sent.equals(field.get(owner))) {
				LostProperties.warn(owner.getClass(), field.getName(),
						"each new instance initializes the field with a new value",
						"Add it to the constructor, or add a setter");
			}
		}
		catch (RuntimeException | IllegalAccessException ex) {
			// Not known, then: the call does not need this value
		}
	}

	private static boolean isComparable(Class<?> type) {
		Method equals = ReflectionUtils.findMethod(type, "equals", Object.class);
		return equals != null && equals.getDeclaringClass() != Object.class;
	}

	/** An attribute of a reader that is notified of each unknown field. */
	public interface Listener {

		void unknown(DeserializationContext context, Class<?> type, String name);

	}

}
