package io.rpcnet.internal.condition;

import org.springframework.boot.autoconfigure.condition.ConditionMessage;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;

import io.rpcnet.internal.cluster.AttachedSettingsReader;
import io.rpcnet.internal.settings.BoundProperties;

/**
 * Matches if this node is an attached worker.
 */
public final class OnAttachedCondition extends SpringBootCondition {

	@Override
	public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
		boolean attached = !BoundProperties.list(AttachedSettingsReader.KEY, context.getEnvironment()).isEmpty();
		return new ConditionOutcome(attached, ConditionMessage.forCondition("Attached worker")
			.because(AttachedSettingsReader.KEY + (attached ? " is set" : " is not set")));
	}

}
