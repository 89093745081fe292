package io.rpcnet.internal.condition;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionMessage;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;

import io.rpcnet.internal.dev.ExpressionHandlers;

/**
 * Matches if a primary handler of security expressions can be added.
 */
public final class OnExpressionHandlerCondition extends BeanDefinitionsCondition {

	@Override
	public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
		ConfigurableListableBeanFactory beans = context.getBeanFactory();
		return new ConditionOutcome(beans == null || new ExpressionHandlers(beans).canAddPrimary(),
				ConditionMessage.of("at most one security expression handler, and no primary handler"));
	}

}
