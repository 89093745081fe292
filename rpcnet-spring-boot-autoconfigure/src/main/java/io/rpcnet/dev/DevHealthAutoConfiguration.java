package io.rpcnet.dev;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;

import io.rpcnet.internal.condition.OnDevelopmentBundleCondition;
import io.rpcnet.internal.condition.OnDevelopmentModeCondition;
import io.rpcnet.internal.dev.DevCertificates;

/**
 * Auto-configuration of the health indicator of development mode, which shows that the
 * application's certificates are for development only. Does nothing if
 * {@code rpcnet.server.ssl.bundle} names another bundle.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = DevAutoConfiguration.class)
@ConditionalOnClass(HealthIndicator.class)
@Conditional({ OnDevelopmentModeCondition.class, OnDevelopmentBundleCondition.class })
@ConditionalOnEnabledHealthIndicator("rpcnet-development")
public final class DevHealthAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean(name = "rpcnetDevelopmentHealthIndicator")
	HealthIndicator rpcnetDevelopmentHealthIndicator(DevProperties properties) {
		String directory = DevCertificates.in(properties.directory()).directory().toString();
		// Always UP, because the certificates work
		return () -> Health.up()
			.withDetail("certificates", "for development only: set 'rpcnet.server.ssl.bundle' for production")
			.withDetail("directory", directory)
			.build();
	}

}
