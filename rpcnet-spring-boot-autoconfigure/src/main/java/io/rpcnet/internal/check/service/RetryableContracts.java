package io.rpcnet.internal.check.service;

import java.lang.reflect.AnnotatedElement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import org.springframework.core.annotation.MergedAnnotations;

import io.rpcnet.internal.check.ApplicationView;
import io.rpcnet.internal.check.Finding;
import io.rpcnet.internal.check.StartupCheck;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.internal.settings.OptionalBeans;

/**
 * Warns about {@code @Retryable} in an exported contract. Spring applies it to the
 * service as well as to the clients, so that the attempts multiply.
 */
final class RetryableContracts implements StartupCheck {

	static final String FRAMEWORK = "org.springframework.resilience.annotation.RetryAnnotationBeanPostProcessor";

	static final String SPRING_RETRY = "org.springframework.retry.annotation.RetryConfiguration";

	/** The annotations, and the beans that apply them. */
	private static final Map<String, String> APPLIED_BY = Map.of("org.springframework.resilience.annotation.Retryable",
			FRAMEWORK, "org.springframework.retry.annotation.Retryable", SPRING_RETRY);

	@Override
	public List<Finding> check(ApplicationView application) {
		List<Finding> findings = new ArrayList<>();
		for (Contract contract : application.contracts()) {
			APPLIED_BY.forEach((annotation, processor) -> {
				List<String> routes = routesWith(annotation, contract);
				if (!routes.isEmpty() && OptionalBeans.exist(application.beans(), processor)) {
					findings.add(Finding.warning(StartupWarning.MULTIPLIED_RETRIES, contract.name(),
							("@Retryable in the contract of %s applies to the service as well as to its clients, so "
									+ "the handler is retried within each retry of a caller. Move @Retryable to the method that "
									+ "makes the call, or to the service class")
								.formatted(routes)));
				}
			});
		}
		return findings;
	}

	private static List<String> routesWith(String annotation, Contract contract) {
		// On a contract that is a class, the annotation applies to the service alone
		if (!contract.type().isInterface()) {
			return List.of();
		}
		return contract.methods()
			.stream()
			.filter((method) -> method.result().style().isRetriedBySpring())
			.filter((method) -> has(contract.type(), annotation) || has(method.javaMethod(), annotation))
			.map(ContractMethod::route)
			.toList();
	}

	private static boolean has(AnnotatedElement element, String annotation) {
		return MergedAnnotations.from(element, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY).isPresent(annotation);
	}

}
