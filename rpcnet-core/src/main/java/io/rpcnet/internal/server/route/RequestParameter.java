package io.rpcnet.internal.server.route;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.springframework.core.CollectionFactory;
import org.springframework.core.MethodParameter;
import org.springframework.core.annotation.AnnotatedMethod;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ObjectUtils;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.ContractMethod;

/**
 * A parameter that an annotation of Spring Web makes required, or gives a default value.
 * Spring Web is optional, so its annotations are found by name.
 *
 * @param declared the parameter of the handler
 * @param filled whether an empty value counts as missing
 * @param defaultValue creates the default value, or null if the parameter is required
 */
record RequestParameter(MethodParameter declared, boolean filled, @Nullable Supplier<@Nullable Object> defaultValue) {

	private static final String PACKAGE = "org.springframework.web.bind.annotation.";

	private static final List<String> ANNOTATIONS = List.of("RequestParam", "PathVariable", "RequestHeader",
			"CookieValue", "MatrixVariable", "RequestPart", "RequestBody");

	/**
	 * Enforce the request parameters of a contract.
	 * @param defaults converts the text of a default value to the type of its parameter
	 */
	static void install(Contract contract, RouteTable routes,
			BiFunction<String, MethodParameter, Supplier<@Nullable Object>> defaults) {
		routes.methods(contract).forEach((target) -> {
			ContractMethod method = target.contractMethod();
			MethodParameter[] declared = new AnnotatedMethod(method.handler(routes.serviceType(contract)))
				.getMethodParameters();
			List<RequestParameter> found = method.values()
				.stream()
				.map((value) -> read(declared[value.position()], defaults))
				.filter(Objects::nonNull)
				.toList();
			if (!found.isEmpty()) {
				target.enforce(found);
			}
		});
	}

	// An HTTP client omits a list without elements. Bytes are one value
	private static boolean isRequiredList(MethodParameter parameter) {
		Class<?> type = parameter.getParameterType();
		if (type == byte[].class || !(type.isArray() || Collection.class.isAssignableFrom(type))) {
			return false;
		}
		MergedAnnotation<?> query = MergedAnnotations.from(parameter.getParameterAnnotations())
			.get(PACKAGE + "RequestParam");
		return query.isPresent() && query.getBoolean("required") && !parameter.isOptional();
	}

	private static @Nullable RequestParameter read(MethodParameter parameter,
			BiFunction<String, MethodParameter, Supplier<@Nullable Object>> defaults) {
		MergedAnnotations annotations = MergedAnnotations.from(parameter.getParameterAnnotations());
		for (String name : ANNOTATIONS) {
			MergedAnnotation<?> annotation = annotations.get(PACKAGE + name);
			if (annotation.isPresent() && annotation.getValue("defaultValue").isPresent()
					&& annotation.hasNonDefaultValue("defaultValue")) {
				return new RequestParameter(parameter, false,
						defaults.apply(annotation.getString("defaultValue"), parameter));
			}
			// An unnamed map receives all parameters or headers, if any
			if (Map.class.isAssignableFrom(parameter.getParameterType())
					&& annotation.getValue("name").filter(""::equals).isPresent()) {
				return new RequestParameter(parameter, false,
						() -> CollectionFactory.createMap(parameter.getParameterType(), 0));
			}
			if (annotation.isPresent() && annotation.getBoolean("required") && !parameter.isOptional()) {
				return new RequestParameter(parameter, name.equals("PathVariable") || isRequiredList(parameter)
						|| (name.equals("RequestPart") && parameter.getParameterType() != String.class), null);
			}
		}
		return null;
	}

	private String name() {
		return this.declared.getParameter().getName();
	}

	/**
	 * Replace a missing argument by its default value.
	 * @throws RpcException if it has none
	 */
	void apply(@Nullable Object[] arguments) {
		int position = this.declared.getParameterIndex();
		Object sent = arguments[position];
		if (this.defaultValue != null) {
			arguments[position] = ObjectUtils.isEmpty(ObjectUtils.unwrapOptional(sent)) ? this.defaultValue.get()
					: sent;
		}
		else if (sent == null || (this.filled && ObjectUtils.isEmpty(sent))) {
			throw new RpcException(RpcStatus.INVALID_ARGUMENT, "The parameter '%s' must not be %s.".formatted(name(),
					(sent != null) ? "empty" : "null or missing"));
		}
	}

}
