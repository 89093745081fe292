package io.rpcnet.internal.server.route;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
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
import io.rpcnet.internal.log.StartupWarning;

/**
 * A parameter that an annotation of Spring Web makes required, or gives a default value.
 * Spring Web is optional, so its annotations are found by name.
 *
 * @param declared the parameter of the handler
 * @param filled whether an empty value counts as missing
 * @param defaultValue creates the default value, or null if the parameter is required
 */
record RequestParameter(MethodParameter declared, boolean filled, @Nullable Supplier<@Nullable Object> defaultValue) {

	private static final String PROPERTY = "rpcnet.server.handlers.enforce-request-parameters";

	private static final String PACKAGE = "org.springframework.web.bind.annotation.";

	private static final List<String> ANNOTATIONS = List.of("RequestParam", "PathVariable", "RequestHeader",
			"CookieValue", "RequestPart", "RequestBody");

	/**
	 * Enforce the request parameters of a contract, or else warn about them.
	 * @param defaults converts the text of a default value to the type of its parameter
	 */
	static void install(Contract contract, RouteTable routes, boolean enforced,
			BiFunction<String, MethodParameter, Supplier<@Nullable Object>> defaults) {
		List<String> ignored = new ArrayList<>();
		routes.methods(contract).forEach((target) -> {
			ContractMethod method = target.contractMethod();
			MethodParameter[] declared = new AnnotatedMethod(method.handler(routes.serviceType(contract)))
				.getMethodParameters();
			List<RequestParameter> found = method.values()
				.stream()
				.map((value) -> read(declared[value.position()], value.required() && !enforced, defaults))
				.filter(Objects::nonNull)
				.toList();
			if (enforced && !found.isEmpty()) {
				found.forEach((parameter) -> parameter.checkDefault(method));
				target.enforce(found);
			}
			// A typed client always sends a primitive
			else if (found.stream()
				.anyMatch((parameter) -> parameter.defaultValue != null
						|| !parameter.declared.getParameterType().isPrimitive())
					|| hasRequiredList(declared)) {
				ignored.add(method.name());
			}
		});
		if (!ignored.isEmpty()) {
			StartupWarning.REQUEST_PARAMETER.reportFor(contract.name(), LoggerFactory.getLogger(RequestParameter.class),
					"Over RPC, the required request parameters of the methods {} of '{}' may be null or empty, and 'defaultValue' is ignored. Set '{}' to true for the behavior of controllers",
					ignored, contract.name(), PROPERTY);
		}
	}

	private static boolean hasRequiredList(MethodParameter[] parameters) {
		for (MethodParameter parameter : parameters) {
			if (isRequiredList(parameter)) {
				return true;
			}
		}
		return false;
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

	private static @Nullable RequestParameter read(MethodParameter parameter, boolean neverNull,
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
			if (Map.class.isAssignableFrom(parameter.getParameterType()) && !neverNull
					&& annotation.getValue("name").filter(""::equals).isPresent()) {
				return new RequestParameter(parameter, false,
						() -> CollectionFactory.createMap(parameter.getParameterType(), 0));
			}
			if (annotation.isPresent() && annotation.getBoolean("required") && !neverNull && !parameter.isOptional()) {
				return new RequestParameter(parameter, name.equals("PathVariable") || isRequiredList(parameter)
						|| (name.equals("RequestPart") && parameter.getParameterType() != String.class), null);
			}
		}
		return null;
	}

	private void checkDefault(ContractMethod method) {
		try {
			if (this.defaultValue != null) {
				apply(new Object[method.javaMethod().getParameterCount()]);
			}
		}
		catch (RuntimeException ex) {
			throw new FailureAnalyzedException(
					"The default value of the parameter '%s' of '%s' cannot be used: %s".formatted(name(),
							method.route(), ex.getMessage()),
					"Correct its 'defaultValue', or remove '%s'.".formatted(PROPERTY), ex);
		}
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
