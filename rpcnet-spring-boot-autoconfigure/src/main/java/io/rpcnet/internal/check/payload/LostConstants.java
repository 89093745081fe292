package io.rpcnet.internal.check.payload;

import java.util.Comparator;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonFormat;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.jdk.EnumDeserializer;

import io.rpcnet.internal.check.Finding;
import io.rpcnet.internal.codec.jackson.support.DeclaredType;
import io.rpcnet.internal.codec.jackson.support.JacksonInternals;
import io.rpcnet.internal.log.StartupWarning;

/**
 * Finds enum constants that Jackson does not read back as it writes them.
 */
record LostConstants(ObjectMapper mapper) {

	/** Write and read each constant of an enum. */
	Stream<Finding> check(Class<?> type) {
		return Stream.of((Enum<?>[]) type.getEnumConstants())
			.flatMap(this::roundTrip)
			.max(Comparator.comparing(Finding::severity))
			.stream();
	}

	private Stream<Finding> roundTrip(Enum<?> constant) {
		Class<?> type = constant.getDeclaringClass();
		String message = "Constants of %s, such as %s, are not read back as they are written, so %s. "
				+ "Add a @JsonValue method that returns a unique value, and accept that value in any @JsonCreator";
		try {
			Object read = this.mapper.readValue(this.mapper.writerFor(type).writeValueAsBytes(constant), type);
			return (read == constant) ? Stream.empty() : Stream.of(Finding.error(StartupWarning.LOST_PROPERTY,
					type.getName(),
					message.formatted(type.getName(), constant.name(), "they arrive as null or as another constant")));
		}
		catch (RuntimeException ex) {
			return Stream.of(Finding.warning(StartupWarning.UNUSABLE_TYPE, type.getName(),
					message.formatted(type.getName(), constant.name(), "calls with them will fail")));
		}
	}

	/** Check a property, whose format overrides that of its enum. */
	Stream<Finding> check(Class<?> owner, SettableBeanProperty property) {
		JavaType type = DeclaredType.innermost(property.getType());
		JsonFormat format = property.getAnnotation(JsonFormat.class);
		if (type.isEnumType() && format != null && format.shape().isNumeric()
				&& property.getAnnotation(JsonDeserialize.class) == null && rejectsNumbers(type)) {
			return Stream.of(Finding.warning(StartupWarning.UNUSABLE_TYPE, owner.getName(),
					("Calls will fail if they contain '%s' of %s, because its enum is written as an ordinal, which receivers reject. "
							+ "Remove @JsonFormat, or add a @JsonValue method to the enum")
						.formatted(property.getName(), owner.getName())));
		}
		return Stream.empty();
	}

	private boolean rejectsNumbers(JavaType type) {
		DeserializationContext context = JacksonInternals.deserializationContext(this.mapper);
		return context.isEnabled(EnumFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
				&& context.introspectBeanDescription(type).findJsonValueAccessor() == null
				&& context.findContextualValueDeserializer(type, null) instanceof EnumDeserializer;
	}

}
