package io.rpcnet.internal.condition;

import java.util.Objects;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.core.type.ClassMetadata;
import org.springframework.core.type.MethodMetadata;

import io.rpcnet.internal.settings.OwnBeans;

/**
 * Implements {@link OncePer}.
 */
final class OncePerCondition extends BeanDefinitionsCondition {

	@Override
	public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
		ConfigurableListableBeanFactory beans = Objects.requireNonNull(context.getBeanFactory());
		BeanFactory parent = beans.getParentBeanFactory();
		String name = (metadata instanceof MethodMetadata method) ? method.getMethodName()
				: ((ClassMetadata) metadata).getClassName();
		if (parent == null || !parent.containsBean(name)) {
			return ConditionOutcome.match("no parent context has this bean");
		}
		for (Class<?> part : metadata.getAnnotations().get(OncePer.class).getClassArray("value")) {
			if (OwnBeans.contain(part, beans)) {
				return ConditionOutcome.match("this context has a separate " + part.getSimpleName());
			}
		}
		return ConditionOutcome.noMatch("a parent context already has this bean");
	}

}
