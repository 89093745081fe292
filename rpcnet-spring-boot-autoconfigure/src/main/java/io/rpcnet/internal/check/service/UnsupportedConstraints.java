package io.rpcnet.internal.check.service;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedArrayType;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.AnnotatedWildcardType;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import jakarta.validation.Constraint;
import jakarta.validation.Valid;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;

import io.rpcnet.internal.check.Finding;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.log.StartupWarning;

/**
 * Finds the constraints in the types of parameters that Jakarta Validation ignores. It
 * applies those of a parameter and of its type arguments at any depth, and no others.
 */
final class UnsupportedConstraints {

	private UnsupportedConstraints() {
	}

	/** Find the methods of a contract whose parameters have such constraints. */
	static List<Finding> find(Contract contract, Class<?> service) {
		List<String> methods = contract.methods()
			.stream()
			.filter((method) -> hasAny(method.javaMethod()) || hasAny(method.handler(service)))
			.map(ContractMethod::name)
			.sorted()
			.toList();
		return methods.isEmpty() ? List.of() : List.of(Finding.error(StartupWarning.IGNORED_CONSTRAINT, contract.name(),
				("Some constraints of the methods %s in %s are not applied, because Bean Validation ignores annotations "
						+ "in the bound of a wildcard and inside an array type. Replace the wildcard with its bound, "
						+ "and the array with a List, as in List<@Valid Order>")
					.formatted(methods, service.getName())));
	}

	private static boolean hasAny(Method method) {
		return Stream.of(method.getParameters()).anyMatch(UnsupportedConstraints::hasAny);
	}

	private static boolean hasAny(Parameter parameter) {
		AnnotatedType type = parameter.getAnnotatedType();
		List<Annotation> found = Stream.concat(Stream.of(type.getAnnotations()), ignoredIn(type))
			.collect(Collectors.toList());
		// The compiler copies an annotation of the parameter to its type, or to the
		// element type of an array
		Stream.of(parameter.getAnnotations()).forEach(found::remove);
		return found.stream().anyMatch(UnsupportedConstraints::isOrRepeatsConstraint);
	}

	private static Stream<Annotation> ignoredIn(AnnotatedType type) {
		return parts(type)
			.flatMap((part) -> (type instanceof AnnotatedParameterizedType) ? ignoredIn(part) : all(part));
	}

	private static Stream<Annotation> all(AnnotatedType type) {
		return Stream.concat(Stream.of(type.getAnnotations()), parts(type).flatMap(UnsupportedConstraints::all));
	}

	private static Stream<AnnotatedType> parts(AnnotatedType type) {
		if (type instanceof AnnotatedParameterizedType generic) {
			return Stream.of(generic.getAnnotatedActualTypeArguments());
		}
		if (type instanceof AnnotatedWildcardType wildcard) {
			return Stream.of(wildcard.getAnnotatedUpperBounds(), wildcard.getAnnotatedLowerBounds())
				.flatMap(Stream::of);
		}
		return (type instanceof AnnotatedArrayType array) ? Stream.of(array.getAnnotatedGenericComponentType())
				: Stream.empty();
	}

	private static boolean isOrRepeatsConstraint(Annotation annotation) {
		return MergedAnnotations.from(annotation)
			.stream()
			.map(MergedAnnotation::getType)
			.anyMatch((type) -> Valid.class.equals(type) || type.isAnnotationPresent(Constraint.class));
	}

}
