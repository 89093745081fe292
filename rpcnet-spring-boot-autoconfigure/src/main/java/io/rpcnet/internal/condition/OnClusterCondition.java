package io.rpcnet.internal.condition;

import org.springframework.boot.autoconfigure.condition.ConditionMessage;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.ConfigurationCondition;
import org.springframework.core.type.AnnotatedTypeMetadata;

import io.rpcnet.internal.cluster.AttachedSettingsReader;
import io.rpcnet.internal.settings.BoundProperties;
import io.rpcnet.internal.settings.DevelopmentMode;
import io.rpcnet.transport.RpcServer;

/**
 * Matches when this node is a member of a cluster: {@code rpcnet.cluster.enabled} is
 * true, or it is not set and there is an RPC listener or a seed.
 */
public final class OnClusterCondition extends SpringBootCondition implements ConfigurationCondition {

	private static final String ENABLED = "rpcnet.cluster.enabled";

	private static final String SEEDS = "rpcnet.cluster.seeds";

	@Override
	public ConfigurationPhase getConfigurationPhase() {
		return ConfigurationPhase.REGISTER_BEAN;
	}

	@Override
	public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
		ConditionMessage.Builder message = ConditionMessage.forCondition("Cluster membership");
		if (!BoundProperties.list(AttachedSettingsReader.KEY, context.getEnvironment()).isEmpty()) {
			return ConditionOutcome.noMatch(message.because(AttachedSettingsReader.KEY + " is set"));
		}
		Boolean enabled = Binder.get(context.getEnvironment()).bind(ENABLED, Boolean.class).orElse(null);
		if (enabled != null) {
			return new ConditionOutcome(enabled, message.because(ENABLED + " is " + enabled));
		}
		if (hasServer(context)) {
			return ConditionOutcome.match(message.because("there is an RPC listener"));
		}
		if (DevelopmentMode.isEnabled(context.getEnvironment())) {
			return ConditionOutcome.match(message.because("development mode enables service discovery"));
		}
		return new ConditionOutcome(!BoundProperties.list(SEEDS, context.getEnvironment()).isEmpty(),
				message.because("there is no RPC listener, so " + SEEDS + " determines membership"));
	}

	private static boolean hasServer(ConditionContext context) {
		return context.getBeanFactory() != null
				&& context.getBeanFactory().getBeanNamesForType(RpcServer.class, true, false).length > 0;
	}

}
