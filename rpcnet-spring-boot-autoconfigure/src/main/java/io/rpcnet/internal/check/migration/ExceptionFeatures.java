package io.rpcnet.internal.check.migration;

import java.lang.reflect.AnnotatedElement;
import java.util.stream.Stream;

import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.PatternMatchUtils;
import org.springframework.util.ReflectionUtils;

import io.rpcnet.internal.contract.Supertypes;

/**
 * Finds the annotations that name an exception of an HTTP client, such as
 * {@code @Retryable}, on a switched client and on the beans that inject it.
 */
final class ExceptionFeatures {

	private static final String[] HTTP_EXCEPTIONS = { "feign.*", "org.springframework.*.client.*", "java.net.*" };

	private ExceptionFeatures() {
	}

	static Stream<Difference> of(SwitchedClient client) {
		return Stream.concat(of(client.scope(), client.type().getSimpleName(), client.type()),
				client.methods().flatMap((method) -> of(client.scope(), method.getName(), method)));
	}

	static Stream<Difference> of(BeanOrigin caller) {
		return Stream.concat(of(Difference.APPLICATION, caller.name(), caller.type()),
				Stream
					.of(ReflectionUtils.getUniqueDeclaredMethods(caller.type(), ReflectionUtils.USER_DECLARED_METHODS))
					.flatMap((method) -> of(Difference.APPLICATION, caller.name() + "." + method.getName(), method)));
	}

	private static Stream<Difference> of(String scope, String name, AnnotatedElement element) {
		return MergedAnnotations.from(element, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY)
			.stream()
			.filter((
					annotation) -> annotation.asMap().values().stream().anyMatch(ExceptionFeatures::namesHttpException))
			.map((annotation) -> annotation.getType().getSimpleName())
			.map((annotation) -> new Difference(scope, name + "." + annotation,
					"@%s on '%s' names an exception of an HTTP client".formatted(annotation, name),
					Replacement.EXCEPTION_TYPE));
	}

	private static boolean namesHttpException(Object value) {
		if (value instanceof Class<?>[] types) {
			return Stream.of(types).anyMatch(ExceptionFeatures::namesHttpException);
		}
		return value instanceof Class<?> type && Throwable.class.isAssignableFrom(type) && Supertypes.all(type)
			.anyMatch((each) -> PatternMatchUtils.simpleMatch(HTTP_EXCEPTIONS, each.getName()));
	}

}
