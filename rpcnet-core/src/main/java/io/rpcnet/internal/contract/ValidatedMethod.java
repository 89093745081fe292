package io.rpcnet.internal.contract;

import java.lang.reflect.Method;
import java.util.Objects;

import jakarta.validation.Valid;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.MethodParameter;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotatedMethod;
import org.springframework.util.ClassUtils;
import org.springframework.validation.annotation.Validated;

/**
 * A method of a {@code @Validated} service.
 *
 * @param handler the method of the service's class
 * @param groups the validation groups of the arguments; none for the default group
 * @param itemGroups the validation groups of the items of the stream parameter, or null
 * if no items are validated
 */
public record ValidatedMethod(Method handler, Class<?>[] groups, Class<?> @Nullable [] itemGroups) {

	/** Whether Jakarta Validation is on the classpath. */
	public static final boolean VALIDATION_PRESENT = ClassUtils.isPresent("jakarta.validation.Validator",
			ValidatedMethod.class.getClassLoader());

	/**
	 * Return how a method is validated, or null if its service is not.
	 */
	public static @Nullable ValidatedMethod of(ContractMethod method, Class<?> service) {
		Validated ofService = VALIDATION_PRESENT ? AnnotatedElementUtils.findMergedAnnotation(service, Validated.class)
				: null;
		if (ofService == null) {
			return null;
		}
		AnnotatedMethod handler = new AnnotatedMethod(AopUtils.getMostSpecificMethod(method.javaMethod(), service));
		Class<?>[] groups = Objects.requireNonNullElse(handler.getMethodAnnotation(Validated.class), ofService).value();
		ContractMethod.Stream stream = method.stream();
		return new ValidatedMethod(handler.getMethod(), groups,
				(stream != null) ? itemGroups(handler.getMethodParameters()[stream.position()], groups) : null);
	}

	private static Class<?> @Nullable [] itemGroups(MethodParameter stream, Class<?>[] ofMethod) {
		Validated validated = stream.getParameterAnnotation(Validated.class);
		return (validated != null) ? validated.value() : stream.hasParameterAnnotation(Valid.class) ? ofMethod : null;
	}

}
