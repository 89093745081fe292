package io.rpcnet.internal.contract;

import java.lang.reflect.Method;
import java.util.Objects;
import java.util.stream.Stream;

import jakarta.validation.Valid;
import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotatedMethod;
import org.springframework.util.ClassUtils;
import org.springframework.validation.annotation.Validated;
import org.springframework.validation.annotation.ValidationAnnotationUtils;

/**
 * A method whose arguments are validated.
 *
 * @param handler the method of the service's class
 * @param groups the validation groups of the arguments; none for the default group
 * @param itemGroups the validation groups of the items of the stream parameter, or null
 * if no items are validated
 * @param bySpring whether the service has {@code @Validated}, so that its proxy validates
 * the arguments
 */
public record ValidatedMethod(Method handler, Class<?>[] groups, Class<?> @Nullable [] itemGroups, boolean bySpring) {

	/** Whether Jakarta Validation is on the classpath. */
	public static final boolean VALIDATION_PRESENT = ClassUtils.isPresent("jakarta.validation.Validator",
			ValidatedMethod.class.getClassLoader());

	/**
	 * Return how a method is validated, or null if its service is not.
	 * @param byDefault whether a service without {@code @Validated} is validated
	 */
	public static @Nullable ValidatedMethod of(ContractMethod method, Class<?> service, boolean byDefault) {
		Validated ofService = AnnotatedElementUtils.findMergedAnnotation(service, Validated.class);
		if (!VALIDATION_PRESENT || (ofService == null && !byDefault)) {
			return null;
		}
		AnnotatedMethod handler = new AnnotatedMethod(method.handler(service));
		Validated ofMethod = handler.getMethodAnnotation(Validated.class);
		Validated nearest = (ofMethod != null) ? ofMethod : ofService;
		Class<?>[] groups = (nearest != null) ? nearest.value() : new Class<?>[0];
		ContractMethod.Stream stream = method.stream();
		return new ValidatedMethod(handler.getMethod(), groups,
				(stream != null) ? itemGroups(handler.getMethodParameters()[stream.position()], groups) : null,
				ofService != null);
	}

	private static Class<?> @Nullable [] itemGroups(MethodParameter stream, Class<?>[] ofMethod) {
		Class<?>[] own = groupsOf(stream);
		return (own != null) ? own : stream.hasParameterAnnotation(Valid.class) ? ofMethod : null;
	}

	/**
	 * Return the groups of {@code @Validated} on a parameter, or of another annotation
	 * that Spring's data binding treats like it.
	 * @return the groups, or null if the parameter has no such annotation
	 */
	public static Class<?> @Nullable [] groupsOf(MethodParameter parameter) {
		return Stream.of(parameter.getParameterAnnotations())
			.filter((annotation) -> !(annotation instanceof Valid))
			.map(ValidationAnnotationUtils::determineValidationHints)
			.filter(Objects::nonNull)
			.findFirst()
			.map((hints) -> Stream.of(hints)
				.filter((hint) -> hint instanceof Class<?> group && group.isInterface())
				.toArray(Class<?>[]::new))
			.orElse(null);
	}

}
