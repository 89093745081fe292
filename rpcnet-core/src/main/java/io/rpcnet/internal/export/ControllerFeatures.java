package io.rpcnet.internal.export;

import java.lang.reflect.Method;
import java.util.Map;
import java.util.stream.Stream;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.MethodParameter;
import org.springframework.core.annotation.AnnotatedMethod;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.util.ReflectionUtils;

import io.rpcnet.internal.contract.ContractMethod;

/**
 * Warns about features of controllers that a service uses, but that do not apply to RPC
 * calls. Their libraries are optional, so they are found by their simple names.
 */
public final class ControllerFeatures {

	private static final Logger logger = LoggerFactory.getLogger(ControllerFeatures.class);

	private static final String UNTRUSTED = "It is an ordinary argument, so any caller chooses its value. "
			+ "To get the real caller, replace it with a Principal or Authentication parameter";

	private static final String PAGING = "Pass the page size and the order from the caller, or set them in the handler";

	private static final Map<String, String> ADVICE = Map.of("AuthenticationPrincipal", UNTRUSTED,
			"CurrentSecurityContext", UNTRUSTED, "RequestAttribute", UNTRUSTED, "SessionAttribute", UNTRUSTED,
			"RegisteredOAuth2AuthorizedClient", UNTRUSTED, "Jwt", UNTRUSTED, "PageableDefault", PAGING, "SortDefault",
			PAGING, "InitBinder", "Restrict and validate the arguments in the handler, or with constraints",
			"ExceptionHandler", "Map the same exceptions with an RpcExceptionMapper bean");

	private ControllerFeatures() {
	}

	/** Check the parameters of a method, in the contract and in the service's class. */
	public static void check(ContractMethod method, Class<?> service) {
		AnnotatedMethod handler = new AnnotatedMethod(method.handler(service));
		for (ContractMethod.Parameter value : method.values()) {
			MethodParameter parameter = handler.getMethodParameters()[value.position()];
			warn("the parameter '%s' of '%s'".formatted(parameter.getParameter().getName(), method.route()),
					Stream.concat(types(MergedAnnotations.from(parameter.getParameterAnnotations())),
							Stream.of(parameter.nestedIfOptional().getNestedParameterType())));
		}
	}

	/**
	 * Check the other methods of a service's class.
	 * @param mapped whether the application has an exception mapper
	 */
	public static void check(Class<?> service, boolean mapped) {
		for (Method method : ReflectionUtils.getUniqueDeclaredMethods(service, ReflectionUtils.USER_DECLARED_METHODS)) {
			warn("the method %s.%s".formatted(service.getName(), method.getName()),
					types(MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY))
						.filter((type) -> !mapped || !type.getSimpleName().equals("ExceptionHandler")));
		}
	}

	private static Stream<Class<?>> types(MergedAnnotations annotations) {
		return annotations.stream().map((annotation) -> annotation.getType());
	}

	private static void warn(String place, Stream<Class<?>> types) {
		types.filter(
				(type) -> type.getName().startsWith("org.springframework.") && ADVICE.containsKey(type.getSimpleName()))
			.findFirst()
			.ifPresent((type) -> logger.warn("{}{} has no effect on RPC calls at {}. {}",
					type.isAnnotation() ? "@" : "The type ", type.getSimpleName(), place,
					ADVICE.get(type.getSimpleName())));
	}

}
