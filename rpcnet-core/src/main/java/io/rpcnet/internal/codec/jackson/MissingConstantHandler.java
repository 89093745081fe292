package io.rpcnet.internal.codec.jackson;

import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.deser.DeserializationProblemHandler;

import io.rpcnet.internal.log.Printable;

/**
 * Names the constant and the fix when Jackson rejects the value of an enum.
 */
final class MissingConstantHandler extends DeserializationProblemHandler {

	private static final int LONGEST_NAME = 64;

	@Override
	public Object handleWeirdKey(DeserializationContext context, Class<?> type, String key, String message) {
		return reject(context, type, key);
	}

	@Override
	public Object handleWeirdStringValue(DeserializationContext context, Class<?> type, String value, String message) {
		return reject(context, type, value);
	}

	// Jackson uses the default constant only for this exception of a @JsonCreator
	@Override
	public Object handleInstantiationProblem(DeserializationContext context, Class<?> type, @Nullable Object argument,
			Throwable failure) {
		return (failure instanceof IllegalArgumentException
				&& (argument instanceof String || argument instanceof Number))
						? reject(context, type, argument.toString()) : NOT_HANDLED;
	}

	// The annotation does not help where default constants are off, as in StrictValues
	private static Object reject(DeserializationContext context, Class<?> type, String name) {
		if (type.isEnum() && context.isEnabled(EnumFeature.READ_UNKNOWN_ENUM_VALUES_USING_DEFAULT_VALUE)) {
			throw new RejectedValueException(
					"the receiver's enum %s has no constant '%s'. Add the constant there, or mark a fallback with @JsonEnumDefaultValue"
						.formatted(ClassUtils.getShortName(type),
								Printable.text(StringUtils.truncate(name, LONGEST_NAME))),
					type);
		}
		return NOT_HANDLED;
	}

}
