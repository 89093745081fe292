package io.rpcnet.internal.server.route;

import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import jakarta.validation.ConstraintViolation;
import jakarta.validation.Validator;
import org.jspecify.annotations.Nullable;

/**
 * Validates the value of one parameter, or the items of a stream parameter, with Jakarta
 * Validation, which is optional.
 */
record ItemValidator(Validator validator, String parameter, Class<?>[] groups) {

	void validate(@Nullable Object item) {
		Set<ConstraintViolation<?>> violations = new LinkedHashSet<>();
		collect(item, violations);
		if (!violations.isEmpty()) {
			throw new InvalidArgumentException(this.parameter, violations);
		}
	}

	// An item may be a batch, whose elements the validator would not look at
	private void collect(@Nullable Object value, Set<ConstraintViolation<?>> violations) {
		if (value == null) {
			return;
		}
		violations.addAll(this.validator.validate(value, this.groups));
		if (value instanceof Collection<?> elements) {
			elements.forEach((element) -> collect(element, violations));
		}
		else if (value instanceof Optional<?> optional) {
			collect(optional.orElse(null), violations);
		}
		else if (value instanceof Map<?, ?> map) {
			collect(map.values(), violations);
		}
		else if (value instanceof Object[] array) {
			collect(Arrays.asList(array), violations);
		}
	}

}
