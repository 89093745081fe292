package io.rpcnet.internal.codec;

import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonFormat;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.jdk.EnumDeserializer;

import io.rpcnet.internal.codec.jackson.support.DeclaredType;
import io.rpcnet.internal.codec.jackson.support.JacksonInternals;
import io.rpcnet.internal.log.StartupWarning;

/**
 * Warns about enum constants that Jackson does not read back as it writes them.
 */
record LostConstants(ObjectMapper mapper) {

	// Applications configure one logger for all lost content
	private static final Logger logger = LoggerFactory.getLogger(LostContent.class);

	/** Write and read each constant of an enum. */
	void check(Class<?> type) {
		Stream.of((Enum<?>[]) type.getEnumConstants())
			.filter((constant) -> !arrives(constant))
			.findFirst()
			.ifPresent((constant) -> StartupWarning.LOST_PROPERTY.reportFor(type.getName(), logger,
					"Constants of {}, such as {}, are not read back as they are written, so they arrive as null or as another constant, or fail the call. "
							+ "Add a @JsonValue method that returns a unique value, and accept that value in any @JsonCreator",
					type.getName(), constant.name()));
	}

	private boolean arrives(Enum<?> constant) {
		Class<?> type = constant.getDeclaringClass();
		try {
			return this.mapper.readValue(this.mapper.writerFor(type).writeValueAsBytes(constant), type) == constant;
		}
		catch (RuntimeException ex) {
			return false;
		}
	}

	/** Check a property, whose format overrides that of its enum. */
	void check(Class<?> owner, SettableBeanProperty property) {
		JavaType type = DeclaredType.innermost(property.getType());
		JsonFormat format = property.getAnnotation(JsonFormat.class);
		if (type.isEnumType() && format != null && format.shape().isNumeric()
				&& property.getAnnotation(JsonDeserialize.class) == null && rejectsNumbers(type)) {
			StartupWarning.UNUSABLE_TYPE.reportFor(owner.getName(), logger,
					"Calls will fail if they contain '{}' of {}, because its enum is written as an ordinal, which receivers reject. "
							+ "Remove @JsonFormat, or add a @JsonValue method to the enum",
					property.getName(), owner.getName());
		}
	}

	private boolean rejectsNumbers(JavaType type) {
		DeserializationContext context = JacksonInternals.deserializationContext(this.mapper);
		return context.isEnabled(EnumFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
				&& context.introspectBeanDescription(type).findJsonValueAccessor() == null
				&& context.findContextualValueDeserializer(type, null) instanceof EnumDeserializer;
	}

}
