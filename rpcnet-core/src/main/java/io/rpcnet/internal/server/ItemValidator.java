package io.rpcnet.internal.server;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import jakarta.validation.ConstraintViolation;
import jakarta.validation.ConstraintViolationException;
import jakarta.validation.Valid;
import jakarta.validation.Validator;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.core.MethodParameter;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotatedMethod;
import org.springframework.validation.annotation.Validated;

import io.rpcnet.internal.contract.ContractMethod;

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
		Class<?> service = AopUtils.getTargetClass(method.service());
		Validated ofService = (stream != null) ? AnnotatedElementUtils.findMergedAnnotation(service, Validated.class)
				: null;
		if (stream == null || ofService == null) {
			return null;
		}
		Method declared = method.contractMethod().javaMethod();
		AnnotatedMethod handler = new AnnotatedMethod(AopUtils.getMostSpecificMethod(declared, service));
		MethodParameter parameter = handler.getMethodParameters()[stream.position()];
		Validated ofParameter = parameter.getParameterAnnotation(Validated.class);
		if (ofParameter == null && !parameter.hasParameterAnnotation(Valid.class)) {
			return null;
		}
		Validated closest = Stream.of(ofParameter, handler.getMethodAnnotation(Validated.class))
			.filter(Objects::nonNull)
			.findFirst()
			.orElse(ofService);
		Validator validator = beans.getBeanProvider(Validator.class).getIfUnique();
		return (validator != null) ? new ItemValidator(validator, parameter.getParameter().getName(), closest.value())
				: null;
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
