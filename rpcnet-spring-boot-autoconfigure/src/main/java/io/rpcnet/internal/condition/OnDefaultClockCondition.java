package io.rpcnet.internal.condition;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Matches if the meter registries use Boot's default clock. An application's own clock
 * stays in use.
 */
public final class OnDefaultClockCondition extends BeanDefinitionsCondition {

	public static final String METRICS = "org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration";

	private static final String CLOCK = "micrometerClock";

	@Override
	public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {

		ConfigurableListableBeanFactory beans = context.getBeanFactory();
		boolean match = beans != null && beans.containsBeanDefinition(CLOCK)
				&& METRICS.equals(beans.getBeanDefinition(CLOCK).getFactoryBeanName());
		return new ConditionOutcome(match,
				"Spring Boot's default clock is " + (match ? "in use" : "missing or replaced"));
	}

}
