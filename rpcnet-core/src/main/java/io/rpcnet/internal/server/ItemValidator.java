package io.rpcnet.internal.server;

import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

import jakarta.validation.ConstraintViolation;
import jakarta.validation.ConstraintViolationException;
import jakarta.validation.Validator;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.BeanFactory;

import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.contract.ValidatedMethod;

/**
 * Validates the items of one stream parameter with Jakarta Validation, which is optional.
 */
final class ItemValidator {

	private final Validator validator;

	private final String parameter;

	private final Class<?>[] groups;

	private ItemValidator(Validator validator, String parameter, Class<?>[] groups) {
		this.validator = validator;
		this.parameter = parameter;
		this.groups = groups;
	}

	/**
	 * Return the validator for the stream parameter of a method, or null if there is
	 * nothing to validate.
	 */
	static @Nullable ItemValidator of(ServiceMethod method, BeanFactory beans) {
		ContractMethod.Stream stream = method.contractMethod().stream();
		ValidatedMethod validated = (stream != null)
				? ValidatedMethod.of(method.contractMethod(), AopUtils.getTargetClass(method.service())) : null;
		if (stream == null || validated == null || validated.itemGroups() == null) {
			return null;
		}
		Validator validator = beans.getBeanProvider(Validator.class).getIfUnique();
		String parameter = validated.handler().getParameters()[stream.position()].getName();
		return (validator != null) ? new ItemValidator(validator, parameter, validated.itemGroups()) : null;
	}

	void validate(Object item) {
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

		/** Return the name of the stream parameter. */
		String parameter() {
			return this.parameter;
		}

	}

}
