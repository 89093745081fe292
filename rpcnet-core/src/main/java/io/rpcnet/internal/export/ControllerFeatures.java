package io.rpcnet.internal.export;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.MethodParameter;
import org.springframework.core.annotation.AnnotatedMethod;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.unit.DataSize;

import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.internal.log.StartupWarnings;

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

	private static final Set<String> HEADERS = Set.of("RequestHeader", "CookieValue");

	private static final String CHOSEN = "It is an ordinary argument, so any caller chooses its value, and no gateway or filter sets or removes it. "
			+ "If it identifies or authorizes the caller, use a Principal parameter or @RequiresPermission instead";

	private static final String MAX_FILE_SIZE = "spring.servlet.multipart.max-file-size";

	private static final String MAX_REQUEST_SIZE = "spring.servlet.multipart.max-request-size";

	private ControllerFeatures() {
	}

	/** Check the parameters of a contract, also as the service's class declares them. */
	public static void check(Contract contract, Class<?> service) {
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
		warn(contract.name(), places);
	}

	/**
	 * Check the other methods of a service's class.
	 * @param mapped whether the application has an exception mapper
	 */
	public static void check(Class<?> service, boolean mapped) {
		Map<Class<?>, List<String>> places = new LinkedHashMap<>();
		for (Method method : ReflectionUtils.getUniqueDeclaredMethods(service, ReflectionUtils.USER_DECLARED_METHODS)) {
			collect("the method %s.%s".formatted(service.getName(), method.getName()),
					types(MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY))
						.filter((type) -> !mapped || !type.getSimpleName().equals("ExceptionHandler")),
					places);
		}
		warn(service.getName(), places);
	}

	/**
	 * Warn if RPC calls can send larger files than the application allows over HTTP.
	 * @param controller whether the service also receives multipart requests, to which
	 * Spring Boot's default limits apply
	 */
	public static void checkFileSize(Contract contract, boolean controller,
			Function<String, @Nullable DataSize> properties, DataSize payloadLimit) {
		if (contract.methods()
			.stream()
			.flatMap((method) -> method.values().stream())
			.noneMatch((value) -> value.type().getTypeName().contains(".MultipartFile"))) {
			return;
		}
		Predicate<DataSize> lower = (limit) -> !limit.isNegative() && limit.compareTo(payloadLimit) < 0;
		DataSize file = properties.apply(MAX_FILE_SIZE);
		if (file != null && lower.test(file)) {
			warnOfLimit("'" + MAX_FILE_SIZE + "'", contract);
		}
		else if (controller && file == null && lower.test(DataSize.ofMegabytes(1))) {
			warnOfLimit("The default of '" + MAX_FILE_SIZE + "', 1MB,", contract);
		}
		else if (controller && lower
			.test(Objects.requireNonNullElse(properties.apply(MAX_REQUEST_SIZE), DataSize.ofMegabytes(10)))) {
			warnOfLimit("'" + MAX_REQUEST_SIZE + "'", contract);
		}
	}

	private static void warnOfLimit(String limit, Contract contract) {
		StartupWarning.MULTIPART_LIMIT.reportFor(contract.name(), logger,
				"{} does not limit the files of RPC calls to '{}'. Lower 'rpcnet.server.max-payload-size', or check their size in the handler",
				limit, contract.name());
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

	private static void warn(String subject, Map<Class<?>, List<String>> places) {
		places.forEach((type, found) -> {
			String name = type.getSimpleName();
			StartupWarning warning = HEADERS.contains(name) ? StartupWarning.CALLER_CHOSEN_PARAMETER
					: StartupWarning.CONTROLLER_FEATURE;
			// Applications may list the id without the feature
			if (StartupWarnings.current().ignores(warning, subject)) {
				return;
			}
			warning.reportFor(HEADERS.contains(name) ? subject : subject + "/" + name, logger,
					"{}{} has no effect on RPC calls at {}. {}", type.isAnnotation() ? "@" : "The type ", name,
					String.join(", ", found), ADVICE.getOrDefault(name, CHOSEN));
		});
	}

}
