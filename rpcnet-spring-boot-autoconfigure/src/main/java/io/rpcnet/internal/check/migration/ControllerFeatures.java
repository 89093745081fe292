package io.rpcnet.internal.check.migration;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.core.MethodParameter;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotatedMethod;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.stereotype.Controller;
import org.springframework.util.ReflectionUtils;

import io.rpcnet.internal.check.ApplicationView;
import io.rpcnet.internal.check.Finding;
import io.rpcnet.internal.check.Finding.Severity;
import io.rpcnet.internal.check.StartupCheck;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.internal.server.route.RouteTable;
import io.rpcnet.service.RpcExceptionMapper;

/**
 * Finds the features of controllers that a service uses, but that do not apply to RPC
 * calls. Their libraries are optional, so they are found by their simple names.
 */
final class ControllerFeatures implements StartupCheck {

	private static final String UNTRUSTED = "It is an ordinary argument, so any caller chooses its value. "
			+ "To get the real caller, replace it with a Principal or Authentication parameter";

	private static final String CHOSEN = "It is an ordinary argument, so any caller chooses its value, and no gateway or filter sets or removes it. "
			+ "If it identifies or authorizes the caller, use a Principal parameter or @RequiresPermission instead";

	private static final String PAGING = "Pass the page size and the order from the caller, or set them in the handler";

	private static final String BINDER = "Restrict and validate the arguments in the handler, or with constraints";

	private static final String MAPPER = "Map the same exceptions with an RpcExceptionMapper bean";

	@Override
	public List<Finding> check(ApplicationView application) {
		boolean mapped = BeanFactoryUtils.beanNamesForTypeIncludingAncestors(application.beans(),
				RpcExceptionMapper.class, true, false).length > 0;
		List<Finding> findings = new ArrayList<>();
		for (RouteTable.Service service : application.services()) {
			describe(service.type().getName(), service.type(), methods(service.type(), mapped), findings);
			for (Contract contract : service.contracts()) {
				describe(contract.name(), service.type(), parameters(contract, service.type()), findings);
			}
		}
		return findings;
	}

	/** Check the parameters of a contract, also as the service's class declares them. */
	private static Map<Class<?>, List<String>> parameters(Contract contract, Class<?> service) {
		Map<Class<?>, List<String>> places = new LinkedHashMap<>();
		for (ContractMethod method : contract.methods()) {
			AnnotatedMethod handler = new AnnotatedMethod(method.handler(service));
			for (ContractMethod.Parameter value : method.values()) {
				MethodParameter parameter = handler.getMethodParameters()[value.position()];
				Class<?> feature = feature(MergedAnnotations.from(parameter.getParameterAnnotations()),
						parameter.nestedIfOptional().getNestedParameterType());
				if (advice(feature) != null) {
					places.computeIfAbsent(feature, (key) -> new ArrayList<>())
						.add("the parameter '%s' of '%s'".formatted(parameter.getParameter().getName(),
								method.route()));
				}
			}
		}
		return places;
	}

	/**
	 * Check the other methods of a service's class.
	 * @param mapped whether the application has an exception mapper
	 */
	private static Map<Class<?>, List<String>> methods(Class<?> service, boolean mapped) {
		Map<Class<?>, List<String>> places = new LinkedHashMap<>();
		for (Method method : ReflectionUtils.getUniqueDeclaredMethods(service, ReflectionUtils.USER_DECLARED_METHODS)) {
			Class<?> feature = feature(MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY), service);
			String advice = advice(feature);
			if (advice != null && !(mapped && advice.equals(MAPPER))) {
				places.computeIfAbsent(feature, (key) -> new ArrayList<>())
					.add("the method %s.%s".formatted(service.getName(), method.getName()));
			}
		}
		return places;
	}

	/** Return the first annotation that has no effect, or else the given type. */
	private static Class<?> feature(MergedAnnotations annotations, Class<?> type) {
		for (MergedAnnotation<Annotation> annotation : annotations) {
			if (advice(annotation.getType()) != null) {
				return annotation.getType();
			}
		}
		return type;
	}

	private static @Nullable String advice(Class<?> feature) {
		return switch (feature.getName().startsWith("org.springframework.") ? feature.getSimpleName() : "") {
			case "AuthenticationPrincipal", "CurrentSecurityContext", "RequestAttribute", "SessionAttribute",
					"RegisteredOAuth2AuthorizedClient", "Jwt" ->
				UNTRUSTED;
			case "RequestHeader", "CookieValue" -> CHOSEN;
			case "PageableDefault", "SortDefault" -> PAGING;
			case "InitBinder" -> BINDER;
			case "ExceptionHandler" -> MAPPER;
			default -> null;
		};
	}

	private static void describe(String subject, Class<?> service, Map<Class<?>, List<String>> places,
			List<Finding> findings) {
		for (Map.Entry<Class<?>, List<String>> place : places.entrySet()) {
			Class<?> feature = place.getKey();
			String advice = advice(feature);
			String message = "%s%s has no effect on RPC calls at %s. %s".formatted(
					feature.isAnnotation() ? "@" : "The type ", feature.getSimpleName(),
					String.join(", ", place.getValue()), advice);
			if (CHOSEN.equals(advice)) {
				// Only a controller can have relied on a gateway to set the header
				boolean controller = AnnotatedElementUtils.hasAnnotation(service, Controller.class);
				findings.add(new Finding(StartupWarning.CALLER_CHOSEN_PARAMETER, subject,
						controller ? Severity.ERROR : Severity.WARNING, message));
			}
			else {
				findings.add(new Finding(StartupWarning.CONTROLLER_FEATURE, subject + "/" + feature.getSimpleName(),
						MAPPER.equals(advice) ? Severity.WARNING : Severity.ERROR, message));
			}
		}
	}

}
