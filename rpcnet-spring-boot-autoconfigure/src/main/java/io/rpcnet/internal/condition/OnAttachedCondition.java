package io.rpcnet.internal.condition;

import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

import io.rpcnet.internal.cluster.AttachedSettingsReader;
import io.rpcnet.internal.settings.BoundProperties;

/**
 * Matches if this node is an attached worker.
 */
public final class OnAttachedCondition extends SpringBootCondition {

	@Override
	public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
		return byProperties(context.getEnvironment());
	}

	static ConditionOutcome byProperties(Environment environment) {
		boolean attached = !BoundProperties.list(AttachedSettingsReader.KEY, environment).isEmpty();
		return new ConditionOutcome(attached,
				"'" + AttachedSettingsReader.KEY + (attached ? "' is set" : "' is not set"));
	}

}
