package io.rpcnet.internal.condition;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

import io.rpcnet.internal.settings.BoundProperties;
import io.rpcnet.internal.settings.DevelopmentMode;
import io.rpcnet.transport.RpcServer;

/**
 * Matches when this node is a member of a cluster: {@code rpcnet.cluster.enabled} is
 * true, or it is not set and there is an RPC listener or a seed.
 */
public final class OnClusterCondition extends BeanDefinitionsCondition {

	private static final String ENABLED = "rpcnet.cluster.enabled";

	private static final String SEEDS = "rpcnet.cluster.seeds";

	@Override
	public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
		Environment environment = context.getEnvironment();
		ConditionOutcome attached = OnAttachedCondition.byProperties(environment);
		ConditionOutcome configured = attached.isMatch() ? ConditionOutcome.noMatch(attached.getConditionMessage())
				: byProperties(environment);
		if (configured != null) {
			return configured;
		}
		return (hasServer(context) || DevelopmentMode.isEnabled(environment))
				? ConditionOutcome.match("an RPC listener or development mode enables cluster membership")
				: ConditionOutcome.noMatch("there is no RPC listener, and '" + SEEDS + "' is not set");
	}

	/**
	 * Return the outcome that the cluster's properties determine, or null if none is set.
	 */
	static @Nullable ConditionOutcome byProperties(Environment environment) {
		Boolean enabled = Binder.get(environment).bind(ENABLED, Boolean.class).orElse(null);
		if (enabled != null) {
			return new ConditionOutcome(enabled, "'" + ENABLED + "' is " + enabled);
		}
		return BoundProperties.list(SEEDS, environment).isEmpty() ? null
				: ConditionOutcome.match("'" + SEEDS + "' is set");
	}

	private static boolean hasServer(ConditionContext context) {
		return context.getBeanFactory() != null
				&& context.getBeanFactory().getBeanNamesForType(RpcServer.class, true, false).length > 0;
	}

}
