package io.rpcnet.settings;

import java.util.ArrayList;
import java.util.List;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.ContextRefreshedEvent;

import io.rpcnet.internal.check.StartupCheck;
import io.rpcnet.internal.check.StartupCheckRunner;
import io.rpcnet.internal.check.migration.MigrationChecks;
import io.rpcnet.internal.check.service.ChildContextServices;
import io.rpcnet.internal.check.service.ServiceChecks;

/**
 * Auto-configuration of the checks that inspect an application at startup.
 *
 * @since 0.1.0
 */
@AutoConfiguration
public final class StartupCheckAutoConfiguration implements ApplicationListener<ContextRefreshedEvent> {

	@Bean
	StartupCheckRunner rpcStartupCheckRunner(ConfigurableApplicationContext application) {
		List<StartupCheck> checks = new ArrayList<>();
		checks.add(new ServiceChecks());
		checks.add(new MigrationChecks());
		// The auto-configuration of a feature declares the checks that need its beans
		checks.add((view) -> view.findings(view.beans().getBeansOfType(StartupCheck.class, false, false).values()));
		return new StartupCheckRunner(application, checks);
	}

	// A child context may have no auto-configuration, and so no runner
	@Override
	public void onApplicationEvent(ContextRefreshedEvent event) {
		if (event.getApplicationContext() instanceof ConfigurableApplicationContext child
				&& child.getParent() != null) {
			new StartupCheckRunner(child, List.of()).report(new ChildContextServices(child).find());
		}
	}

	// A warning may have to fail the startup
	@Override
	public boolean supportsAsyncExecution() {
		return false;
	}

}
