package io.rpcnet.internal.codec.jackson;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.StringUtils;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.TokenStreamContext;
import tools.jackson.core.util.JsonParserDelegate;
import tools.jackson.databind.AnnotationIntrospector;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.KeyDeserializer;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.jdk.EnumDeserializer;
import tools.jackson.databind.deser.jdk.JDKKeyDeserializer;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.ClassIntrospector;

import io.rpcnet.internal.log.Printable;

/**
 * Reports the unknown constants of one enum: with one warning, and to a {@link Listener}
 * at most once a second. Jackson reads them as null or as the default constant, and calls
 * no problem handler.
 */
public final class UnknownConstants {

	private static final Logger logger = LoggerFactory.getLogger(UnknownConstants.class);

	private static final long INTERVAL = TimeUnit.SECONDS.toNanos(1);

	private static final int LONGEST_TEXT = 100;

	private final Class<?> type;

	private final @Nullable Enum<?> fallback;

	/** The texts that denote the default constant itself. */
	private final Set<String> fallbackTexts = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

	private final AtomicBoolean warned = new AtomicBoolean();

	// A blank string often means "none", and must not use up the warning about a constant
	private final AtomicBoolean warnedOfBlank = new AtomicBoolean();

	private volatile long due = System.nanoTime();

	UnknownConstants(DeserializationConfig config, JavaType type) {
		this.type = type.getRawClass();
		ClassIntrospector classes = config.classIntrospectorInstance();
		AnnotatedClass annotated = classes.introspectClassAnnotations(type);
		Enum<?>[] constants = (Enum<?>[]) this.type.getEnumConstants();
		this.fallback = config.getAnnotationIntrospector().findDefaultEnumValue(config, annotated, constants);
		if (this.fallback != null) {
			this.fallbackTexts
				.addAll(texts(config, classes.introspectForDeserialization(type, annotated), this.fallback));
		}
	}

	private static List<String> texts(DeserializationConfig config, BeanDescription type, Enum<?> constant) {
		AnnotationIntrospector annotations = config.getAnnotationIntrospector();
		Enum<?>[] all = constant.getDeclaringClass().getEnumConstants();
		String[] names = annotations.findEnumValues(config, type.getClassInfo(), all, new String[all.length]);
		String[][] aliases = new String[all.length][];
		annotations.findEnumAliases(config, type.getClassInfo(), all, aliases);
		AnnotatedMember value = type.findJsonValueAccessor();
		if (value != null) {
			value.fixAccess(true);
		}
		List<String> texts = new ArrayList<>(
				List.of(Objects.requireNonNullElse(aliases[constant.ordinal()], new String[0])));
		texts.add(Objects.requireNonNullElse(names[constant.ordinal()], constant.name()));
		texts.add(String.valueOf((value != null) ? value.getValue(constant) : constant.toString()));
		// Naming strategies change only the case and the separator
		Stream.of("", "-", ".").forEach((separator) -> texts.add(constant.name().replace("_", separator)));
		return texts;
	}

	/** Return whether Jackson's own code reads an enum. */
	public static boolean isStandard(ValueDeserializer<?> deserializer) {
		return ((deserializer instanceof Values) ? deserializer.getDelegatee()
				: deserializer) instanceof EnumDeserializer;
	}

	ValueDeserializer<?> watch(ValueDeserializer<?> standard) {
		return new Values(standard);
	}

	ValueDeserializer<?> watchKeys(ValueDeserializer<?> map) {
		return new Keys(map, null);
	}

	private boolean isSubstitute(@Nullable Object constant) {
		return constant == null || constant == this.fallback;
	}

	private void report(String text, @Nullable Object substitute, DeserializationContext context) {
		if (!(context.getAttribute(Listener.class) instanceof Listener listener)
				|| (substitute != null && this.fallbackTexts.contains(text))) {
			return;
		}
		if (substitute == null && System.nanoTime() - this.due >= 0) {
			this.due = System.nanoTime() + INTERVAL;
			listener.unknownConstant(this.type);
		}
		if ((text.isBlank() ? this.warnedOfBlank : this.warned).compareAndSet(false, true)) {
			logger.warn("The enum {} has no constant for the received value '{}', which is read as {}. "
					+ "Add the constant on this side, or add @JsonAlias if its name or its toString() has changed",
					this.type.getName(), Printable.text(StringUtils.truncate(text, LONGEST_TEXT)),
					(substitute != null) ? substitute : "null or omitted");
		}
	}

	/** An attribute of a reader that is notified of constants that are read as null. */
	public interface Listener {

		void unknownConstant(Class<?> type);

	}

	private final class Values extends DelegatingDeserializer {

		private Values(ValueDeserializer<?> standard) {
			super(standard);
		}

		@Override
		protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> standard) {
			return new Values(standard);
		}

		@Override
		public @Nullable Object deserialize(JsonParser parser, DeserializationContext context) {
			boolean object = parser.hasToken(JsonToken.START_OBJECT);
			Object constant = this._delegatee.deserialize(parser, context);
			if (object ? constant == null : isSubstitute(constant)) {
				report(object ? "{...}" : Objects.requireNonNullElse(parser.getValueAsString(), ""), constant, context);
			}
			return constant;
		}

	}

	/**
	 * Watches the keys of a map in the parser. Jackson omits the entry of an unknown
	 * constant only if its own key deserializer is not wrapped.
	 */
	public final class Keys extends DelegatingDeserializer {

		private final @Nullable KeyDeserializer keys;

		private Keys(ValueDeserializer<?> map, @Nullable KeyDeserializer keys) {
			super(map);
			this.keys = keys;
		}

		@Override
		protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> map) {
			return new Keys(map, this.keys);
		}

		@Override
		public ValueDeserializer<?> createContextual(DeserializationContext context, @Nullable BeanProperty property) {
			ValueDeserializer<?> map = this._delegatee.createContextual(context, property);
			KeyDeserializer found = context.findKeyDeserializer(context.constructType(UnknownConstants.this.type),
					property);
			return (found instanceof JDKKeyDeserializer) ? new Keys(map, found) : map;
		}

		@Override
		public @Nullable Object deserialize(JsonParser parser, DeserializationContext context) {
			return super.deserialize(watching(parser, context), context);
		}

		@Override
		public @Nullable Object deserialize(JsonParser parser, DeserializationContext context, Object map) {
			return super.deserialize(watching(parser, context), context, map);
		}

		private JsonParser watching(JsonParser parser, DeserializationContext context) {
			TokenStreamContext entries = parser.streamReadContext();
			return new JsonParserDelegate(parser) {

				@Override
				public JsonToken nextToken() {
					if (hasToken(JsonToken.PROPERTY_NAME) && streamReadContext() == entries) {
						check(currentName(), context);
					}
					return super.nextToken();
				}

			};
		}

		private void check(String key, DeserializationContext context) {
			if (this.keys != null) {
				Object constant = this.keys.deserializeKey(key, context);
				if (isSubstitute(constant)) {
					report(key, constant, context);
				}
			}
		}

	}

}
