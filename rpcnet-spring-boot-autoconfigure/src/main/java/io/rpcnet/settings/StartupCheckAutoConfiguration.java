package io.rpcnet.settings;

import java.util.ArrayList;
import java.util.List;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

import io.rpcnet.internal.check.StartupCheck;
import io.rpcnet.internal.check.StartupCheckRunner;
import io.rpcnet.internal.check.service.ServiceChecks;

/**
 * Auto-configuration of the checks that inspect an application at startup.
 *
 * @since 0.1.0
 */
@AutoConfiguration
public final class StartupCheckAutoConfiguration {

	@Bean
	StartupCheckRunner rpcStartupCheckRunner(ConfigurableApplicationContext application) {
		List<StartupCheck> checks = new ArrayList<>();
		checks.add(new ServiceChecks());
		return new StartupCheckRunner(application, checks);
	}

}
