package io.rpcnet.internal.injection;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.Order;

import io.rpcnet.RpcContract;

/**
 * Explains a missing bean whose type is an RPC contract. Comes before Spring Boot's
 * analyzer of missing beans, which would ask for such a bean to be defined.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
final class MissingClientFailureAnalyzer extends AbstractFailureAnalyzer<NoSuchBeanDefinitionException> {

	private final @Nullable BeanFactory beans;

	MissingClientFailureAnalyzer(@Nullable BeanFactory beans) {
		this.beans = beans;
	}

	@Override
	protected @Nullable FailureAnalysis analyze(Throwable rootFailure, NoSuchBeanDefinitionException cause) {
		Class<?> type = cause.getBeanType();
		if (type == null || cause.getNumberOfBeansFound() > 0
				|| !AnnotatedElementUtils.hasAnnotation(type, RpcContract.class)) {
			return null;
		}
		if (this.beans != null && this.beans.containsBean(ImportedContract.clientBeanName(type))) {
			return new FailureAnalysis(
					("There is no bean of type %s. The imported client implements a type with the "
							+ "same name that was loaded by a different class loader.")
						.formatted(type.getName()),
					"With Spring Boot DevTools, include the JAR that imports the client in the "
							+ "restart class loader: add 'restart.include.<any name>=<regular expression for "
							+ "its path>' to META-INF/spring-devtools.properties.",
					cause);
		}
		return new FailureAnalysis(
				"There is no bean of type %s, which is an RPC contract: the application neither imports a client for it nor implements it."
					.formatted(type.getName()),
				("To call the contract, add @RpcClient to the injection point, or add @ImportRpcClients(types = %s.class) to a configuration class. "
						+ "To implement it in this application, add @RpcService to the implementing class.")
					.formatted(type.getSimpleName()),
				cause);
	}

}
