package io.rpcnet.settings;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;

import org.springframework.aot.AotDetector;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.context.annotation.Role;
import org.springframework.core.env.Environment;

import io.rpcnet.internal.condition.BuildTimeDecisions;
import io.rpcnet.internal.condition.OnSettingsCondition;
import io.rpcnet.internal.settings.BoundProperties;
import io.rpcnet.internal.settings.EmptySettingsBindHandler;
import io.rpcnet.internal.settings.RawPropertyText;
import io.rpcnet.internal.settings.RemovedProperties;
import io.rpcnet.internal.settings.UnitlessDurationBindHandler;
import io.rpcnet.internal.settings.UnknownSettingsPostProcessor;
import io.rpcnet.lifecycle.WarningProperties;

/**
 * Auto-configuration of the validation and binding of configuration properties. Does
 * nothing if no {@code rpcnet} property is set.
 *
 * @since 0.1.0
 */
@AutoConfiguration
@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
@Conditional(OnSettingsCondition.class)
@EnableConfigurationProperties(WarningProperties.class)
@ImportRuntimeHints(RemovedProperties.Hints.class)
public final class SettingsAutoConfiguration {

	@Bean
	static BeanFactoryPostProcessor rpcPropertyChecks(Environment environment) {
		return (beans) -> {
			new UnknownSettingsPostProcessor(environment).check(beans);
			if (AotDetector.useGeneratedArtifacts()) {
				new BuildTimeDecisions(environment).check(beans);
			}
		};
	}

	@Bean
	@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
	ConfigurationPropertiesBindHandlerAdvisor rpcBindHandlerAdvisor(ConfigurableListableBeanFactory beans,
			Environment environment) {
		List<ConfigurationPropertyName> prefixes = Arrays.stream(beans.getBeanDefinitionNames())
			.map(BoundProperties::prefix)
			.filter(Objects::nonNull)
			.map(ConfigurationPropertyName::of)
			.toList();
		RawPropertyText ours = new RawPropertyText(environment, prefixes);
		return (parent) -> new EmptySettingsBindHandler(new UnitlessDurationBindHandler(parent, ours), ours);
	}

}
