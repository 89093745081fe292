package io.rpcnet.internal.export;

import java.lang.reflect.AnnotatedElement;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.annotation.MergedAnnotations;

import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.log.StartupWarning;

/**
 * Warns about {@code @Retryable} in an exported contract. Spring applies it to the
 * service as well as to the clients, so that the attempts multiply.
 *
 * @param contracts the exported contracts
 * @param enabled tests whether the application has enabled a retry processor, by its
 * class name
 */
public record RetryableContracts(List<Contract> contracts, Predicate<String> enabled) {

	private static final Logger logger = LoggerFactory.getLogger(RetryableContracts.class);

	/**
	 * The annotations of Spring Framework and of Spring Retry, and the beans that apply
	 * them.
	 */
	private static final Map<String, String> APPLIED_BY = Map.of("org.springframework.resilience.annotation.Retryable",
			"org.springframework.resilience.annotation.RetryAnnotationBeanPostProcessor",
			"org.springframework.retry.annotation.Retryable",
			"org.springframework.retry.annotation.RetryConfiguration");

	public void check() {
		// On a contract that is a class, the annotation applies to the service alone
		this.contracts.stream().filter((contract) -> contract.type().isInterface()).forEach(this::check);
	}

	private void check(Contract contract) {
		APPLIED_BY.forEach((annotation, processor) -> {
			List<String> routes = contract.methods()
				.stream()
				.filter((method) -> has(contract.type(), annotation) || has(method.javaMethod(), annotation))
				.map(ContractMethod::route)
				.toList();
			if (!routes.isEmpty() && this.enabled.test(processor)) {
				StartupWarning.MULTIPLIED_RETRIES.reportFor(contract.name(), logger,
						"@Retryable in the contract of {} applies to the service as well as to its clients, so "
								+ "the handler is retried within each retry of a caller. Move @Retryable to the method that "
								+ "makes the call, or to the service class",
						routes);
			}
		});
	}

	private static boolean has(AnnotatedElement element, String annotation) {
		return MergedAnnotations.from(element, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY).isPresent(annotation);
	}

}
