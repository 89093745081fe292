package io.rpcnet.internal.server.route;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import jakarta.validation.Constraint;
import jakarta.validation.Valid;
import jakarta.validation.Validator;
import jakarta.validation.metadata.MethodDescriptor;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

import io.rpcnet.internal.contract.Supertypes;
import io.rpcnet.internal.contract.Validators;

/**
 * The declaration of a method whose constraints a validator can apply.
 *
 * @param target the service, or a stand-in if the validator rejects the service's class
 * @param method the method of the target
 * @param descriptor its constraints, or null if it has none
 */
record MethodConstraints(Object target, Method method, @Nullable MethodDescriptor descriptor) {

	static MethodConstraints of(Validator validator, Object target, Method method) {
		return new MethodConstraints(target, method, validator.getConstraintsForClass(target.getClass())
			.getConstraintsForMethod(method.getName(), method.getParameterTypes()));
	}

	/**
	 * Find as many of a contract's constraints as the validator accepts, or return null.
	 */
	static @Nullable MethodConstraints ofContract(Validator validator, Class<?> contract, Method method) {
		if (contract.isInterface() && !contract.isSealed() && Validators.problem(validator, contract) == null) {
			return of(validator, standIn(contract), method);
		}
		Method annotated = Supertypes.all(contract)
			.map((type) -> ReflectionUtils.findMethod(type, method.getName(), method.getParameterTypes()))
			.filter(Objects::nonNull)
			.filter((declared) -> !annotations(declared).isEmpty())
			.findFirst()
			.orElse(method);
		return Stream.of(true, false)
			.map((elements) -> IsolatedMethod.copy(annotated, elements))
			.filter(Objects::nonNull)
			.filter((copy) -> Validators.problem(validator, copy.getDeclaringClass()) == null)
			.findFirst()
			.map((copy) -> of(validator, standIn(copy.getDeclaringClass()), copy))
			.orElse(null);
	}

	private static Object standIn(Class<?> type) {
		return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] { type },
				(proxy, method, arguments) -> method.invoke(type, arguments));
	}

	/**
	 * Return the annotations that only method validation applies, each with the position
	 * of its parameter.
	 */
	static Set<List<?>> annotations(Method method) {
		Set<List<?>> found = new HashSet<>();
		for (int i = 0; i < method.getParameterCount(); i++) {
			int position = i;
			Stream
				.concat(Stream.of(method.getParameterAnnotations()[i])
					.filter((annotation) -> !(annotation instanceof Valid)),
						ofElements(method.getAnnotatedParameterTypes()[i]))
				.filter((annotation) -> isConstraint(annotation.annotationType()))
				.forEach((annotation) -> found.add(List.of(position, annotation)));
		}
		return found;
	}

	/** Return whether an annotation is a constraint, or {@code @Valid}. */
	static boolean isConstraint(Class<?> annotation) {
		return annotation == Valid.class || annotation.isAnnotationPresent(Constraint.class);
	}

	private static Stream<Annotation> ofElements(AnnotatedType type) {
		return (type instanceof AnnotatedParameterizedType generic)
				? Stream.of(generic.getAnnotatedActualTypeArguments())
					.flatMap((element) -> Stream.concat(Stream.of(element.getAnnotations()), ofElements(element)))
				: Stream.empty();
	}

	// hasConstrainedParameters() overlooks the elements of containers
	boolean hasAny() {
		return (this.descriptor != null && this.descriptor.hasConstrainedParameters())
				|| IntStream.range(0, this.method.getParameterCount()).anyMatch(this::constrainsElements);
	}

	boolean constrainsElements(int position) {
		return this.descriptor != null && !this.descriptor.getParameterDescriptors()
			.get(position)
			.getConstrainedContainerElementTypes()
			.isEmpty();
	}

	boolean hasCrossParameterConstraints() {
		return this.descriptor != null && this.descriptor.getCrossParameterDescriptor().hasConstraints();
	}

	boolean cascades(int position) {
		return this.descriptor != null && this.descriptor.getParameterDescriptors().get(position).isCascaded();
	}

}
