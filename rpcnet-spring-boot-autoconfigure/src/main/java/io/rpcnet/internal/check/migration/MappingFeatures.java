package io.rpcnet.internal.check.migration;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.springframework.core.annotation.MergedAnnotation;

import io.rpcnet.internal.check.RequestMappings;

/**
 * Finds the attributes of request mappings that do more than address a method. A client
 * sends their headers, and a controller requires them.
 */
final class MappingFeatures {

	private static final Set<String> HARMLESS = Set.of("name", "value", "path", "url", "method", "consumes", "produces",
			"contentType", "accept");

	/** Does not match a placeholder with a default value. */
	private static final Pattern RESTRICTED_VARIABLE = Pattern.compile("(?<!\\$)\\{[\\w-]+:");

	/** Matches a query parameter, unless its whole value is a variable. */
	private static final Pattern LITERAL_QUERY = Pattern.compile("[?&](?![^=&]+=\\{[^}]+}(&|$))[^&]");

	private MappingFeatures() {
	}

	/** Check a type and its methods, given the replacement of each attribute. */
	static Stream<Difference> of(String scope, Class<?> type, Stream<Method> methods,
			Function<String, Replacement> replacements) {
		return Stream.concat(of(scope, type.getSimpleName(), type, replacements),
				methods.flatMap((method) -> of(scope, method.getName(), method, replacements)));
	}

	private static Stream<Difference> of(String scope, String name, AnnotatedElement element,
			Function<String, Replacement> replacements) {
		return RequestMappings.of(element)
			.flatMap((mapping) -> attributes(mapping, HARMLESS))
			.map((attribute) -> Difference.lost(scope, name + "." + attribute,
					"'%s' in the mapping of '%s'".formatted(attribute, name), replacements.apply(attribute)));
	}

	/** Find the regular expressions that restrict the path variables of a handler. */
	static Stream<Difference> patterns(String scope, Class<?> type, Method handler) {
		return paths(type, handler).filter(RESTRICTED_VARIABLE.asPredicate())
			.map((path) -> Difference
				.lost(scope, handler.getName() + ".path",
						"the pattern in the path of '%s'".formatted(handler.getName()), Replacement.VALIDATION)
				.warningIf(!ControllerParameterFeatures.hasTextInPath(handler)));
	}

	/** Find a query with fixed values in the path of a client's method. */
	static Stream<Difference> queries(String scope, Class<?> type, Method method) {
		return paths(type, method).filter(LITERAL_QUERY.asPredicate())
			.map((path) -> Difference.lost(scope, method.getName() + ".query",
					"the query in the path of '%s'".formatted(method.getName()), Replacement.QUERY));
	}

	private static Stream<String> paths(Class<?> type, Method method) {
		return Stream.concat(RequestMappings.of(type), RequestMappings.of(method))
			.flatMap((mapping) -> mapping.getValue("value").stream())
			// One annotation has a string, and the other an array
			.flatMap((value) -> (value instanceof String[] paths) ? Stream.of(paths) : Stream.of(value.toString()));
	}

	/** Return the names of the attributes that are set, except the harmless ones. */
	static Stream<String> attributes(MergedAnnotation<?> annotation, Set<String> harmless) {
		return annotation.filterDefaultValues().asMap().keySet().stream().filter((name) -> !harmless.contains(name));
	}

}
