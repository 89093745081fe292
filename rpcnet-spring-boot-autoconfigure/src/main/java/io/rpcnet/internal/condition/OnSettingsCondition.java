package io.rpcnet.internal.condition;

import org.springframework.boot.autoconfigure.condition.ConditionMessage;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.core.SpringProperties;
import org.springframework.core.type.AnnotatedTypeMetadata;

import io.rpcnet.internal.settings.BoundProperties;

/**
 * Matches when any property below {@code rpcnet} exists. Always matches during
 * ahead-of-time processing, as properties may be added at runtime.
 */
public final class OnSettingsCondition extends SpringBootCondition {

	@Override
	public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
		boolean match = SpringProperties.getFlag(AbstractAotProcessor.AOT_PROCESSING)
				|| BoundProperties.areSet("rpcnet", context.getEnvironment());
		return new ConditionOutcome(match, ConditionMessage.of("properties under 'rpcnet': %s", match));
	}

}
