package io.rpcnet.settings;

import java.util.ArrayList;
import java.util.List;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.ContextRefreshedEvent;

import io.rpcnet.internal.check.StartupCheck;
import io.rpcnet.internal.check.StartupCheckRunner;
import io.rpcnet.internal.check.migration.MigrationChecks;
import io.rpcnet.internal.check.payload.PayloadChecks;
import io.rpcnet.internal.check.service.ChildContextServices;
import io.rpcnet.internal.check.service.ServiceChecks;

/**
 * Auto-configuration of the checks that inspect an application at startup.
 *
 * @since 0.1.0
 */
@AutoConfiguration
public final class StartupCheckAutoConfiguration implements ApplicationListener<ContextRefreshedEvent> {

	// A bean, so that the formats find it as their listener
	@Bean
	PayloadChecks rpcPayloadChecks(ConfigurableListableBeanFactory beans, ObjectProvider<StartupCheckRunner> runner) {
		return new PayloadChecks(beans, (findings) -> runner.getObject().report(findings));
	}

	@Bean
	StartupCheckRunner rpcStartupCheckRunner(ConfigurableApplicationContext application, PayloadChecks payloads) {
		List<StartupCheck> checks = new ArrayList<>();
		checks.add(new ServiceChecks());
		checks.add(new MigrationChecks());
		// The auto-configuration of a feature declares the checks that need its beans
		checks.add((view) -> view.findings(view.beans().getBeansOfType(StartupCheck.class, false, false).values()));
		checks.add(payloads);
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
