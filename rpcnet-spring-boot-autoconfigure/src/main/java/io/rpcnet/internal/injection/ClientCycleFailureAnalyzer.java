package io.rpcnet.internal.injection;

import java.util.LinkedHashSet;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.BeanCurrentlyInCreationException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/**
 * Explains a dependency cycle through the factory of typed clients. Comes before Spring
 * Boot's analyzer of cycles, whose advice to allow circular references does not help.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
final class ClientCycleFailureAnalyzer extends AbstractFailureAnalyzer<BeanCurrentlyInCreationException> {

	private static final String FACTORY = "rpcClientFactory";

	@Override
	protected @Nullable FailureAnalysis analyze(Throwable rootFailure, BeanCurrentlyInCreationException cause) {
		Set<String> cycle = new LinkedHashSet<>();
		for (Throwable link = rootFailure; link != null && link != cause; link = link.getCause()) {
			String bean = (link instanceof BeanCreationException creation) ? creation.getBeanName() : null;
			if (bean != null && (!cycle.isEmpty() || bean.equals(cause.getBeanName()))) {
				cycle.add(bean);
			}
		}
		if (!cycle.contains(FACTORY)) {
			return null;
		}
		return new FailureAnalysis(
				"A bean that typed clients need, such as an interceptor or a Jackson module, depends on a typed client. "
						+ "These beans form a cycle: %s -> %s.".formatted(String.join(" -> ", cycle),
								cause.getBeanName()),
				"Add @Lazy to the injection point of the client in this cycle, or inject an ObjectProvider.", cause);
	}

}
