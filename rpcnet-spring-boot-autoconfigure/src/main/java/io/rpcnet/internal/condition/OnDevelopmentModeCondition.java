package io.rpcnet.internal.condition;

import org.springframework.boot.autoconfigure.condition.ConditionMessage;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;

import io.rpcnet.internal.settings.DevelopmentMode;

/**
 * Matches in {@link DevelopmentMode development mode}.
 */
public final class OnDevelopmentModeCondition extends SpringBootCondition {

	@Override
	public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
		boolean enabled = DevelopmentMode.isEnabled(context.getEnvironment());
		return new ConditionOutcome(enabled, ConditionMessage.of("'%s' is %s", DevelopmentMode.KEY, enabled));
	}

}
