package io.rpcnet.internal.check.migration;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.MethodParameter;
import org.springframework.core.annotation.AnnotatedMethod;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.unit.DataSize;

import io.rpcnet.internal.check.ApplicationView;
import io.rpcnet.internal.check.Finding;
import io.rpcnet.internal.check.StartupCheck;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.internal.server.route.RouteTable;
import io.rpcnet.service.RpcExceptionMapper;
import io.rpcnet.transport.ServerProperties;

/**
 * Finds the features of controllers that a service uses, but that do not apply to RPC
 * calls. Their libraries are optional, so they are found by their simple names.
 */
final class ControllerFeatures implements StartupCheck {

	private static final String UNTRUSTED = "It is an ordinary argument, so any caller chooses its value. "
			+ "To get the real caller, replace it with a Principal or Authentication parameter";

	private static final String PAGING = "Pass the page size and the order from the caller, or set them in the handler";

	private static final Map<String, String> ADVICE = Map.of("AuthenticationPrincipal", UNTRUSTED,
			"CurrentSecurityContext", UNTRUSTED, "RequestAttribute", UNTRUSTED, "SessionAttribute", UNTRUSTED,
			"RegisteredOAuth2AuthorizedClient", UNTRUSTED, "Jwt", UNTRUSTED, "PageableDefault", PAGING, "SortDefault",
			PAGING, "InitBinder", "Restrict and validate the arguments in the handler, or with constraints",
			"ExceptionHandler", "Map the same exceptions with an RpcExceptionMapper bean");

	private static final Set<String> HEADERS = Set.of("RequestHeader", "CookieValue");

	private static final String CHOSEN = "It is an ordinary argument, so any caller chooses its value, and no gateway or filter sets or removes it. "
			+ "If it identifies or authorizes the caller, use a Principal parameter or @RequiresPermission instead";

	private static final String MAX_FILE_SIZE = "spring.servlet.multipart.max-file-size";

	private static final String MAX_REQUEST_SIZE = "spring.servlet.multipart.max-request-size";

	@Override
	public List<Finding> check(ApplicationView application) {
		boolean mapped = BeanFactoryUtils.beanNamesForTypeIncludingAncestors(application.beans(),
				RpcExceptionMapper.class, true, false).length > 0;
		List<Finding> findings = new ArrayList<>();
		for (RouteTable.Service service : application.services()) {
			describe(service.type().getName(), methods(service.type(), mapped), findings);
			for (Contract contract : service.contracts()) {
				describe(contract.name(), parameters(contract, service.type()), findings);
				if (receivesFiles(contract)) {
					checkFileSize(contract, application, findings);
				}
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
				collect("the parameter '%s' of '%s'".formatted(parameter.getParameter().getName(), method.route()),
						Stream.concat(types(MergedAnnotations.from(parameter.getParameterAnnotations())),
								Stream.of(parameter.nestedIfOptional().getNestedParameterType())),
						places);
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
			collect("the method %s.%s".formatted(service.getName(), method.getName()),
					types(MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY))
						.filter((type) -> !mapped || !type.getSimpleName().equals("ExceptionHandler")),
					places);
		}
		return places;
	}

	private static boolean receivesFiles(Contract contract) {
		return contract.methods()
			.stream()
			.flatMap((method) -> method.values().stream())
			.anyMatch((value) -> value.type().getTypeName().contains(".MultipartFile"));
	}

	/** Warn if RPC calls can send larger files than a property allows over HTTP. */
	private static void checkFileSize(Contract contract, ApplicationView application, List<Finding> findings) {
		DataSize payload = application.beans().getBean(ServerProperties.class).maxPayloadSize();
		Stream.of(MAX_FILE_SIZE, MAX_REQUEST_SIZE).filter((property) -> {
			DataSize limit = Binder.get(application.environment()).bind(property, DataSize.class).orElse(payload);
			return limit != null && !limit.isNegative() && limit.compareTo(payload) < 0;
		})
			.findFirst()
			.ifPresent((property) -> findings.add(Finding.warning(StartupWarning.MULTIPART_LIMIT, contract.name(),
					"'%s' does not limit the files of RPC calls to '%s'. Lower 'rpcnet.server.max-payload-size', or check their size in the handler"
						.formatted(property, contract.name()))));
	}

	private static Stream<Class<?>> types(MergedAnnotations annotations) {
		return annotations.stream().map((annotation) -> annotation.getType());
	}

	private static void collect(String place, Stream<Class<?>> types, Map<Class<?>, List<String>> places) {
		types
			.filter((type) -> type.getName().startsWith("org.springframework.")
					&& (ADVICE.containsKey(type.getSimpleName()) || HEADERS.contains(type.getSimpleName())))
			.findFirst()
			.ifPresent((type) -> places.computeIfAbsent(type, (key) -> new ArrayList<>()).add(place));
	}

	private static void describe(String subject, Map<Class<?>, List<String>> places, List<Finding> findings) {
		places.forEach((type, found) -> {
			String name = type.getSimpleName();
			String advice = ADVICE.getOrDefault(name, CHOSEN);
			String message = "%s%s has no effect on RPC calls at %s. %s"
				.formatted(type.isAnnotation() ? "@" : "The type ", name, String.join(", ", found), advice);
			if (HEADERS.contains(name)) {
				findings.add(Finding.warning(StartupWarning.CALLER_CHOSEN_PARAMETER, subject, message));
			}
			else {
				boolean unchecked = advice.equals(UNTRUSTED) || name.equals("InitBinder");
				findings.add(new Finding(StartupWarning.CONTROLLER_FEATURE, subject + "/" + name,
						unchecked ? Finding.Severity.ERROR : Finding.Severity.WARNING, message));
			}
		});
	}

}
