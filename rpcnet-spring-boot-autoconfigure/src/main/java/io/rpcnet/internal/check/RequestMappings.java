package io.rpcnet.internal.check;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.Set;
import java.util.stream.Stream;

import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;

/**
 * Finds the annotations that map HTTP requests, by name because Spring Web is optional.
 */
public final class RequestMappings {

	private static final Set<String> TYPES = Set.of("org.springframework.web.bind.annotation.RequestMapping",
			"org.springframework.web.service.annotation.HttpExchange");

	private RequestMappings() {
	}

	public static boolean isMapped(Method method) {
		return of(method).findAny().isPresent();
	}

	public static Stream<MergedAnnotation<Annotation>> of(AnnotatedElement element) {
		return MergedAnnotations.from(element, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY)
			.stream()
			.filter((annotation) -> TYPES.contains(annotation.getType().getName()));
	}

}
