package io.rpcnet.internal.jwt;

import java.lang.reflect.Method;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

/**
 * The application's beans that customize Boot's token decoder.
 *
 * @param method the method of their type, or null when the type is absent
 * @param beans the beans, in order
 */
record DecoderCustomizers(@Nullable Method method, List<?> beans) {

	/**
	 * Apply all customizers.
	 * @param builder the builder of the decoder, of the type that the customizers expect
	 */
	void customize(Object builder) {
		if (this.method != null) {
			this.beans.forEach((customizer) -> ReflectionUtils.invokeMethod(this.method, customizer, builder));
		}
	}

}
