package io.rpcnet.internal.condition;

import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.ConfigurationCondition;

/**
 * A condition that inspects bean definitions. It is evaluated after those of the
 * application are registered, and not while its configuration class is parsed.
 */
abstract class BeanDefinitionsCondition extends SpringBootCondition implements ConfigurationCondition {

	@Override
	public final ConfigurationPhase getConfigurationPhase() {
		return ConfigurationPhase.REGISTER_BEAN;
	}

}
