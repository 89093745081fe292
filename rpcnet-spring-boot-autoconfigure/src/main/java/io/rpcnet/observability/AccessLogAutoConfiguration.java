package io.rpcnet.observability;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

import io.rpcnet.CallLabels;
import io.rpcnet.internal.condition.LazyUnlessSet;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.observability.AccessLog;
import io.rpcnet.internal.settings.PropertyChecks;

/**
 * Auto-configuration of the access log.
 *
 * @since 0.1.0
 */
@AutoConfiguration
@LazyUnlessSet("rpcnet.access-log")
@EnableConfigurationProperties(AccessLogProperties.class)
public final class AccessLogAutoConfiguration {

	private static final String SERVICE_IN_ECS = "rpc_service";

	@Bean
	AccessLog rpcAccessLog(AccessLogProperties properties, Environment environment) {
		CallLabels.useServiceKey(isEcs(environment) ? SERVICE_IN_ECS : CallLabels.SERVICE);
		Printable.useStructured(isStructured(environment));
		PropertyChecks.require(!properties.slow().isNegative(), "rpcnet.access-log.slow", properties.slow(),
				"It must not be negative.");
		return new AccessLog(properties.info(), properties.slow());
	}

	// ECS defines a "service" object, and drops lines that have the key twice
	private static boolean isEcs(Environment environment) {
		return environment.getProperty("logging.structured.json.context.prefix") == null
				&& ("ecs".equalsIgnoreCase(environment.getProperty("logging.structured.format.console"))
						|| "ecs".equalsIgnoreCase(environment.getProperty("logging.structured.format.file")));
	}

	// Console and file get the same line, so one plain format decides
	private static boolean isStructured(Environment environment) {
		boolean file = has(environment, "logging.file.name") || has(environment, "logging.file.path");
		return has(environment, "logging.structured.format.console")
				&& (!file || has(environment, "logging.structured.format.file"));
	}

	private static boolean has(Environment environment, String name) {
		return StringUtils.hasText(environment.getProperty(name));
	}

}
