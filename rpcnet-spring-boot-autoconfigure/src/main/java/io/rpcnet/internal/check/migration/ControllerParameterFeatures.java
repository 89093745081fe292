package io.rpcnet.internal.check.migration;

import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.time.temporal.Temporal;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedMethod;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;

import io.rpcnet.internal.contract.ContractMethod;

/**
 * Finds the parameters of an exported controller that may get values over RPC which HTTP
 * would not pass.
 */
final class ControllerParameterFeatures {

	private static final String PATH = "org.springframework.web.bind.annotation.PathVariable";

	/** The annotations that bind a parameter by its name. */
	private static final List<String> NAMED = List.of(PATH, "org.springframework.web.bind.annotation.RequestParam",
			"org.springframework.web.bind.annotation.RequestHeader",
			"org.springframework.web.bind.annotation.CookieValue",
			"org.springframework.web.bind.annotation.RequestPart",
			"org.springframework.web.bind.annotation.MatrixVariable");

	/** The types that cannot contain a path. */
	private static final List<Class<?>> WITHOUT_PATHS = List.of(Number.class, Boolean.class, Enum.class, UUID.class,
			Temporal.class, Date.class);

	private ControllerParameterFeatures() {
	}

	static Stream<Difference> of(ExportedController controller) {
		return Stream.concat(controller.contract().methods().stream().flatMap((method) -> swaps(controller, method)),
				paths(controller));
	}

	private static Stream<MethodParameter> parameters(Method method) {
		return Stream.of(new AnnotatedMethod(method).getMethodParameters());
	}

	private static Stream<Difference> swaps(ExportedController controller, ContractMethod method) {
		List<String> sent = parameters(method.javaMethod()).map(ControllerParameterFeatures::httpName).toList();
		List<String> bound = parameters(method.handler(controller.type())).map(ControllerParameterFeatures::httpName)
			.toList();
		String swaps = IntStream.range(0, sent.size())
			.filter((i) -> !sent.get(i).isEmpty() && !bound.get(i).isEmpty() && !sent.get(i).equals(bound.get(i))
					&& sent.contains(bound.get(i)))
			.mapToObj((i) -> "'%s' as '%s'".formatted(sent.get(i), bound.get(i)))
			.collect(Collectors.joining(", "));
		return swaps.isEmpty() ? Stream.empty() : Stream.of(new Difference(controller.scope(), method.name() + ".names",
				"Over RPC, the handler of '%s' receives %s".formatted(method.name(), swaps), Replacement.ORDER));
	}

	/** Return the name of a parameter in a request, or an empty string if it has none. */
	private static String httpName(MethodParameter parameter) {
		Parameter declared = parameter.getParameter();
		// An unnamed map receives all values
		String implicit = (declared.isNamePresent() && !Map.class.isAssignableFrom(declared.getType()))
				? declared.getName() : "";
		return annotations(parameter).stream()
			.filter((annotation) -> NAMED.contains(annotation.getType().getName()))
			.map((annotation) -> annotation.getString("name"))
			.findFirst()
			.map((name) -> name.isEmpty() ? implicit : name)
			.orElse("");
	}

	// Such parameters are common, so one warning lists all those of a contract
	private static Stream<Difference> paths(ExportedController controller) {
		String places = controller.handlers()
			.flatMap(ControllerParameterFeatures::parameters)
			.filter(ControllerParameterFeatures::mayContainPath)
			.map((parameter) -> "%s(%s)".formatted(parameter.getExecutable().getName(),
					parameter.getParameter().getName()))
			.sorted()
			.collect(Collectors.joining(", "));
		return places.isEmpty() ? Stream.empty() : Stream.of(new Difference(controller.scope(), "paths",
				"RPC calls can pass '/' and '..', which HTTP servers can reject in a path variable, to " + places,
				Replacement.VALIDATION)
			.warningIf(true));
	}

	/** Return whether a path variable has a type that does not restrict its text. */
	static boolean hasTextInPath(Method handler) {
		return parameters(handler).anyMatch(ControllerParameterFeatures::mayContainPath);
	}

	private static boolean mayContainPath(MethodParameter parameter) {
		ResolvableType type = ResolvableType.forMethodParameter(parameter.nestedIfOptional());
		ResolvableType element = type.isArray() ? type.getComponentType() : type.asCollection().getGeneric();
		Class<?> value = element.resolve(type.toClass());
		return annotations(parameter).isPresent(PATH)
				&& WITHOUT_PATHS.stream().noneMatch((safe) -> ClassUtils.isAssignable(safe, value));
	}

	private static MergedAnnotations annotations(MethodParameter parameter) {
		return MergedAnnotations.from(parameter.getParameterAnnotations());
	}

}
