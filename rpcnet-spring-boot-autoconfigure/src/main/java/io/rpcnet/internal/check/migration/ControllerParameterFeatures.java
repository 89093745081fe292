package io.rpcnet.internal.check.migration;

import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedMethod;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;

import io.rpcnet.internal.check.migration.HttpParameters.Shape;
import io.rpcnet.internal.codec.jackson.FileTypes;
import io.rpcnet.internal.contract.ContractMethod;

/**
 * Finds the parameters of an exported controller that may get other values over RPC. The
 * interfaces of its callers are not available at startup.
 */
final class ControllerParameterFeatures {

	private static final String PATH = "org.springframework.web.bind.annotation.PathVariable";

	private static final String BODY = "org.springframework.web.bind.annotation.RequestBody";

	/** The annotations that bind a parameter by its name. */
	private static final List<String> NAMED = Stream.concat(HttpParameters.HEADERS.stream(),
			Stream.of(HttpParameters.QUERY, PATH, "org.springframework.web.bind.annotation.RequestPart",
					"org.springframework.web.bind.annotation.MatrixVariable"))
		.toList();

	private static final List<String> PAGING = List.of("org.springframework.data.domain.Pageable",
			"org.springframework.data.domain.Sort");

	/** The types that cannot contain a path. */
	private static final List<Class<?>> WITHOUT_PATHS = List.of(Number.class, Boolean.class, Enum.class, UUID.class,
			Temporal.class, Date.class);

	private ControllerParameterFeatures() {
	}

	static Stream<Difference> of(ExportedController controller) {
		return Stream
			.of(order(controller),
					controller.contract()
						.methods()
						.stream()
						.flatMap((method) -> Stream.concat(names(controller, method), bound(controller, method))),
					parameters(controller).flatMap((parameter) -> Stream.concat(received(controller.scope(), parameter),
							commas(controller.scope(), parameter))),
					unfiltered(controller, "nulls", ControllerParameterFeatures::mayContainNull,
							"null elements or values, which HTTP clients omit,"),
					unfiltered(controller, "paths", ControllerParameterFeatures::mayContainPath,
							"'/' and '..', which HTTP servers can reject in a path variable,"),
					unfiltered(controller, "bodies", ControllerParameterFeatures::mayBeEmptyBody,
							"an empty body, which HTTP rejects,"))
			.flatMap(Function.identity());
	}

	private static Stream<MethodParameter> parameters(ExportedController controller) {
		return controller.handlers().flatMap(ControllerParameterFeatures::parameters);
	}

	private static Stream<MethodParameter> parameters(Method method) {
		return Stream.of(new AnnotatedMethod(method).getMethodParameters());
	}

	private static Stream<Difference> names(ExportedController controller, ContractMethod method) {
		List<String> sent = parameters(method.javaMethod()).map(ControllerParameterFeatures::httpName).toList();
		List<String> bound = parameters(method.handler(controller.type())).map(ControllerParameterFeatures::httpName)
			.toList();
		List<String> changes = new ArrayList<>();
		boolean swapped = false;
		for (int i = 0; i < sent.size(); i++) {
			if (!sent.get(i).isEmpty() && !bound.get(i).isEmpty() && !sent.get(i).equals(bound.get(i))) {
				changes.add("'%s' as '%s'".formatted(sent.get(i), bound.get(i)));
				swapped |= sent.contains(bound.get(i));
			}
		}
		return changes.isEmpty() ? Stream.empty()
				: Stream.of(new Difference(
						controller.scope(), method.name() + ".names", "Over RPC, the handler of '%s' receives %s"
							.formatted(method.name(), String.join(", ", changes)),
						swapped ? Replacement.ORDER : Replacement.POSITION));
	}

	/** Find the objects that HTTP creates by data binding, or with a resolver. */
	private static Stream<Difference> bound(ExportedController controller, ContractMethod method) {
		Method handler = method.handler(controller.type());
		if (!MappingFeatures.isMapped(handler)) {
			return Stream.empty();
		}
		List<MethodParameter> parameters = parameters(handler).toList();
		return method.values()
			.stream()
			.filter((value) -> HttpParameters.shape(value.type()) == Shape.OBJECT)
			.map((value) -> parameters.get(value.position()))
			.filter((parameter) -> !isReadAsOneValue(parameter))
			.map((parameter) -> Difference.ofParameter(controller.scope(), parameter.getParameter(), "binding",
					"is read by Jackson instead of being bound from the request. It can be null, null fields replace "
							+ "their default values, and annotations such as @JsonIgnore apply",
					Replacement.BINDING));
	}

	private static boolean isReadAsOneValue(MethodParameter parameter) {
		Class<?> type = parameter.nestedIfOptional().getNestedParameterType();
		return FileTypes.isFile(type) || PAGING.contains(type.getName())
				|| Stream.concat(Stream.of(BODY), NAMED.stream()).anyMatch(annotations(parameter)::isPresent);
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

	// Such parameters are common, so one item lists all those of a contract
	private static Stream<Difference> unfiltered(ExportedController controller, String key,
			Predicate<MethodParameter> affected, String values) {
		String places = parameters(controller).filter(affected)
			.map((parameter) -> "%s(%s)".formatted(parameter.getExecutable().getName(),
					parameter.getParameter().getName()))
			.sorted()
			.collect(Collectors.joining(", "));
		return places.isEmpty() ? Stream.empty() : Stream.of(new Difference(controller.scope(), key,
				"RPC calls can pass %s to %s".formatted(values, places), Replacement.VALIDATION));
	}

	private static boolean mayContainNull(MethodParameter parameter) {
		Class<?> type = HttpParameters.valueType(ResolvableType.forMethodParameter(parameter)).toClass();
		return (Map.class.isAssignableFrom(type)
				|| (HttpParameters.isList(type) && !elementType(parameter).isPrimitive()))
				&& NAMED.stream().anyMatch(annotations(parameter)::isPresent);
	}

	private static boolean mayContainPath(MethodParameter parameter) {
		Class<?> element = elementType(parameter);
		return annotations(parameter).isPresent(PATH)
				&& WITHOUT_PATHS.stream().noneMatch((type) -> ClassUtils.isAssignable(type, element));
	}

	private static boolean mayBeEmptyBody(MethodParameter parameter) {
		MergedAnnotation<?> body = annotations(parameter).get(BODY);
		Class<?> type = parameter.getParameterType();
		return (type == String.class || type == byte[].class) && body.isPresent() && body.getBoolean("required")
				&& !parameter.isOptional();
	}

	/** Return the type of the elements of a list, or else that of the value. */
	private static Class<?> elementType(MethodParameter parameter) {
		ResolvableType type = HttpParameters.valueType(ResolvableType.forMethodParameter(parameter));
		if (!HttpParameters.isList(type.toClass())) {
			return type.toClass();
		}
		return (type.isArray() ? type.getComponentType() : type.asCollection().getGeneric()).toClass();
	}

	private static MergedAnnotations annotations(MethodParameter parameter) {
		return MergedAnnotations.from(parameter.getParameterAnnotations());
	}

	private static Stream<Difference> order(ExportedController controller) {
		List<String> signatures = controller.contract()
			.methods()
			.stream()
			.filter((method) -> !method.values().isEmpty()
					&& MappingFeatures.isMapped(method.handler(controller.type()))
					&& (!isUsableByHttpClients(method.javaMethod()) || canShiftArguments(method)))
			.map((method) -> signature(method, controller.type()))
			.sorted()
			.toList();
		return signatures.isEmpty() ? Stream.empty() : Stream.of(Difference.unchecked(controller.scope(), "parameters",
				"callers that have their own interface for " + String.join(", ", signatures), Replacement.POSITION));
	}

	private static boolean isUsableByHttpClients(Method method) {
		return method.getDeclaringClass().isInterface() && MappingFeatures.isMapped(method);
	}

	// The caller's copy may omit a parameter, which its own check cannot see
	private static boolean canShiftArguments(ContractMethod method) {
		return HttpParameters.canBeMixedUp(method.values().stream().map(ContractMethod.Parameter::type).toList());
	}

	private static String signature(ContractMethod method, Class<?> controller) {
		Parameter[] parameters = method.handler(controller).getParameters();
		return method.values()
			.stream()
			.map((value) -> parameters[value.position()].getName())
			.collect(Collectors.joining(", ", method.name() + "(", ")"));
	}

	private static Stream<Difference> received(String scope, MethodParameter parameter) {
		MergedAnnotation<?> query = annotations(parameter).get(HttpParameters.QUERY);
		if (!query.isPresent()
				|| (query.getBoolean("required") && !parameter.isOptional() && !HttpParameters.hasDefault(query))) {
			return Stream.empty();
		}
		Class<?> type = parameter.nestedIfOptional().getNestedParameterType();
		if (HttpParameters.isList(type) && !HttpParameters.hasDefault(query)) {
			return Stream.of(Difference.ofParameter(scope, parameter.getParameter(), "empty",
					"is empty instead of absent if the caller sends no elements", Replacement.ABSENCE));
		}
		return Stream.empty();
	}

	// A typed client can put a comma only into an element that is text
	private static Stream<Difference> commas(String scope, MethodParameter parameter) {
		MergedAnnotations annotations = annotations(parameter);
		ResolvableType type = HttpParameters.valueType(ResolvableType.forMethodParameter(parameter));
		boolean split = HttpParameters.isList(type.toClass()) && elementType(parameter).isAssignableFrom(String.class)
				&& Stream.concat(Stream.of(HttpParameters.QUERY, PATH), HttpParameters.HEADERS.stream())
					.anyMatch(annotations::isPresent);
		return split
				? Stream.of(Difference.ofParameter(scope, parameter.getParameter(), "commas",
						"gets an element with commas unchanged, which HTTP can split", Replacement.ELEMENTS))
				: Stream.empty();
	}

}
