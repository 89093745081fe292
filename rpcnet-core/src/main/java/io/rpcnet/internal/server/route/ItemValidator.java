package io.rpcnet.internal.server.route;

import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

import jakarta.validation.ConstraintViolation;
import jakarta.validation.ConstraintViolationException;
import jakarta.validation.Validator;
import org.jspecify.annotations.Nullable;

/**
 * Validates the value of one parameter, or the items of a stream parameter, with Jakarta
 * Validation, which is optional.
 */
final class ItemValidator {

	private final Validator validator;

	private final String parameter;

	private final Class<?>[] groups;

	ItemValidator(Validator validator, String parameter, Class<?>[] groups) {
		this.validator = validator;
		this.parameter = parameter;
		this.groups = groups;
	}

	void validate(@Nullable Object item) {
		Set<ConstraintViolation<?>> violations = new LinkedHashSet<>();
		collect(item, violations);
		if (!violations.isEmpty()) {
			throw new InvalidItemException(this.parameter, violations);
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
		else if (value instanceof Map<?, ?> map) {
			collect(map.values(), violations);
		}
		else if (value instanceof Object[] array) {
			collect(Arrays.asList(array), violations);
		}
	}

	/**
	 * The violations of an item. Their paths begin at the item, not at the method.
	 */
	static final class InvalidItemException extends ConstraintViolationException {

		private static final long serialVersionUID = 1;

		private final String parameter;

		private InvalidItemException(String parameter, Set<ConstraintViolation<?>> violations) {
			super(violations);
			this.parameter = parameter;
		}

		/** Return the name of the parameter. */
		String parameter() {
			return this.parameter;
		}

	}

}
