package io.rpcnet.observability;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Lazy;

import io.rpcnet.internal.condition.LazyUnlessSet;
import io.rpcnet.internal.settings.PropertyChecks;

/**
 * Auto-configuration of the access log.
 *
 * @since 0.1.0
 */
@AutoConfiguration
@Lazy(false)
@LazyUnlessSet("rpcnet.access-log")
@EnableConfigurationProperties(AccessLogProperties.class)
public final class AccessLogAutoConfiguration {

	// CallObservers adds the log if these properties are a bean
	@Autowired
	void validate(AccessLogProperties properties) {
		PropertyChecks.require(!properties.slow().isNegative(), "rpcnet.access-log.slow", properties.slow(),
				"It must not be negative.");
	}

}
