package io.rpcnet.internal.condition;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

import io.rpcnet.internal.export.ServiceSearch;

/**
 * Implements {@link ConditionalOnRpcServer}. Evaluated after the application's own beans
 * are registered.
 */
public final class OnRpcServerCondition extends BeanDefinitionsCondition {

	@Override
	public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
		ConditionOutcome configured = byProperties(context.getEnvironment());
		return (configured != null) ? configured : byServices(context.getBeanFactory());
	}

	/**
	 * Return the outcome that the properties determine, or null if the services decide.
	 */
	public static @Nullable ConditionOutcome byProperties(Environment environment) {
		if ("client".equalsIgnoreCase(environment.getProperty("rpcnet.node.role"))) {
			return ConditionOutcome.noMatch("'rpcnet.node.role' is 'client'");
		}
		Boolean enabled = environment.getProperty("rpcnet.server.enabled", Boolean.class);
		if (enabled != null) {
			return new ConditionOutcome(enabled, "'rpcnet.server.enabled' is " + enabled);
		}
		ConditionOutcome forwarding = OnForwardingCondition.byProperties(environment);
		return forwarding.isMatch() ? forwarding : null;
	}

	static ConditionOutcome byServices(@Nullable ConfigurableListableBeanFactory beans) {
		return (beans != null && ServiceSearch.in(beans).hasService()) ? ConditionOutcome
			.match("it has a service, 'rpcnet.node.role' is not 'client', and 'rpcnet.server.enabled' is not false")
				: ConditionOutcome.noMatch("no bean has @RpcService, and 'rpcnet.server.enabled' is not set");
	}

}
