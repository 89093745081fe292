package io.rpcnet.internal.migration;

import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.springframework.beans.BeanUtils;
import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedMethod;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;

import io.rpcnet.internal.contract.ContractMethod;

/**
 * Finds the parameters that may get other values over RPC. At startup, neither side knows
 * the interface of the other, so each reports the signs that they differ.
 */
final class ParameterFeatures {

	private static final String QUERY = "org.springframework.web.bind.annotation.RequestParam";

	private static final String PATH = "org.springframework.web.bind.annotation.PathVariable";

	private static final List<String> HEADERS = List.of("org.springframework.web.bind.annotation.RequestHeader",
			"org.springframework.web.bind.annotation.CookieValue");

	private ParameterFeatures() {
	}

	static Stream<Difference> of(SwitchedClient client) {
		return Stream.concat(order(client),
				client.methods()
					.flatMap((method) -> Stream.of(method.getParameters()))
					.flatMap((parameter) -> sent(client.scope(), parameter)));
	}

	private static Stream<Difference> order(SwitchedClient client) {
		List<String> signatures = client.methods()
			.filter(ParameterFeatures::canSwapArguments)
			.map((method) -> Stream.of(method.getParameters())
				.map(Parameter::getName)
				.collect(Collectors.joining(", ", method.getName() + "(", ")")))
			.sorted()
			.toList();
		return signatures.isEmpty() ? Stream.empty()
				: Stream.of(Difference.unchecked(client.scope(), "parameters",
						"whether the service shares the interface with " + String.join(", ", signatures),
						Replacement.POSITION));
	}

	// A call fails if it swaps arguments of different shapes
	private static boolean canSwapArguments(Method method) {
		return Stream.of(method.getParameters()).map(ParameterFeatures::shape).distinct().count() < method
			.getParameterCount();
	}

	private static String shape(Parameter parameter) {
		Class<?> type = valueType(ResolvableType.forType(parameter.getParameterizedType())).toClass();
		return isList(type) ? "list" : BeanUtils.isSimpleValueType(type) ? "scalar" : "object";
	}

	private static ResolvableType valueType(ResolvableType declared) {
		return (declared.toClass() == Optional.class) ? declared.getGeneric() : declared;
	}

	private static boolean isList(Class<?> type) {
		return type.isArray() || Collection.class.isAssignableFrom(type);
	}

	private static Stream<Difference> sent(String scope, Parameter parameter) {
		MergedAnnotations annotations = MergedAnnotations.from(parameter);
		List<Difference> found = new ArrayList<>();
		if (HEADERS.stream().anyMatch(annotations::isPresent)) {
			found.add(difference(scope, parameter, "header",
					"is sent as an argument instead of a header, even if the service does not declare it",
					Replacement.POSITION));
		}
		if (!parameter.getType().isPrimitive() && annotations.stream().anyMatch(ParameterFeatures::hasDefault)) {
			found.add(difference(scope, parameter, "defaultValue",
					"loses its 'defaultValue', unless the service enforces the same one", Replacement.VALUE));
		}
		return found.stream();
	}

	static Stream<Difference> of(ExportedController controller) {
		return Stream.concat(order(controller),
				controller.handlers()
					.flatMap((handler) -> Stream.of(new AnnotatedMethod(handler).getMethodParameters()))
					.flatMap((parameter) -> Stream.concat(received(controller.scope(), parameter),
							commas(controller.scope(), parameter))));
	}

	private static Stream<Difference> order(ExportedController controller) {
		List<String> signatures = controller.contract()
			.methods()
			.stream()
			.filter((method) -> !method.values().isEmpty()
					&& MappingFeatures.isMapped(method.handler(controller.type()))
					&& !isUsableByHttpClients(method.javaMethod()))
			.map((method) -> signature(method, controller.type()))
			.sorted()
			.toList();
		return signatures.isEmpty() ? Stream.empty() : Stream.of(Difference.unchecked(controller.scope(), "parameters",
				"callers that have their own interface for " + String.join(", ", signatures), Replacement.POSITION));
	}

	private static boolean isUsableByHttpClients(Method method) {
		return method.getDeclaringClass().isInterface() && MappingFeatures.isMapped(method);
	}

	private static String signature(ContractMethod method, Class<?> controller) {
		Parameter[] parameters = method.handler(controller).getParameters();
		return method.values()
			.stream()
			.map((value) -> parameters[value.position()].getName())
			.collect(Collectors.joining(", ", method.name() + "(", ")"));
	}

	private static Stream<Difference> received(String scope, MethodParameter parameter) {
		MergedAnnotation<?> query = MergedAnnotations.from(parameter.getParameterAnnotations()).get(QUERY);
		if (!query.isPresent() || (query.getBoolean("required") && !parameter.isOptional() && !hasDefault(query))) {
			return Stream.empty();
		}
		Class<?> type = parameter.nestedIfOptional().getNestedParameterType();
		if (type.isEnum()) {
			return Stream.of(difference(scope, parameter.getParameter(), "unknown",
					"is absent if the caller sends an unknown constant, which HTTP rejects", Replacement.ABSENCE));
		}
		if (isList(type) && !hasDefault(query)) {
			return Stream.of(difference(scope, parameter.getParameter(), "empty",
					"is empty instead of absent if the caller sends no elements", Replacement.ABSENCE));
		}
		return Stream.empty();
	}

	// A typed client can put a comma only into an element that is text
	private static Stream<Difference> commas(String scope, MethodParameter parameter) {
		MergedAnnotations annotations = MergedAnnotations.from(parameter.getParameterAnnotations());
		ResolvableType type = valueType(ResolvableType.forMethodParameter(parameter));
		ResolvableType element = type.isArray() ? type.getComponentType() : type.asCollection().getGeneric();
		boolean split = isList(type.toClass()) && element.toClass().isAssignableFrom(String.class)
				&& Stream.concat(Stream.of(QUERY, PATH), HEADERS.stream()).anyMatch(annotations::isPresent);
		return split
				? Stream.of(difference(scope, parameter.getParameter(), "commas",
						"gets an element with commas unchanged, which HTTP can split", Replacement.ELEMENTS))
				: Stream.empty();
	}

	private static boolean hasDefault(MergedAnnotation<?> annotation) {
		String name = annotation.getType().getName();
		return (name.equals(QUERY) || HEADERS.contains(name)) && annotation.hasNonDefaultValue("defaultValue");
	}

	private static Difference difference(String scope, Parameter parameter, String kind, String finding,
			Replacement replacement) {
		String method = parameter.getDeclaringExecutable().getName();
		return new Difference(scope, String.join(".", method, parameter.getName(), kind),
				"The parameter '%s' of '%s' %s".formatted(parameter.getName(), method, finding), replacement);
	}

}
