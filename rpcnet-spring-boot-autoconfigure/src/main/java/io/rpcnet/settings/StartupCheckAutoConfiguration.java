package io.rpcnet.settings;

import java.util.List;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.event.ContextRefreshedEvent;

import io.rpcnet.internal.check.StartupCheckRunner;
import io.rpcnet.internal.check.migration.HttpClientReview;
import io.rpcnet.internal.check.migration.MigrationChecks;
import io.rpcnet.internal.check.payload.PayloadChecks;
import io.rpcnet.internal.check.payload.SkippedConstructors;
import io.rpcnet.internal.check.service.ChildContextServices;
import io.rpcnet.internal.check.service.ServiceChecks;
import io.rpcnet.internal.codec.PayloadListener;
import io.rpcnet.internal.injection.SwitchedClients;

/**
 * Auto-configuration of the checks that inspect an application at startup.
 *
 * @since 0.1.0
 */
@AutoConfiguration
public final class StartupCheckAutoConfiguration
		implements SmartInitializingSingleton, ApplicationListener<ContextRefreshedEvent> {

	private final StartupCheckRunner runner;

	StartupCheckAutoConfiguration(ConfigurableApplicationContext application) {
		this.runner = new StartupCheckRunner(application);
		if (application.containsLocalBean(SwitchedClients.BEAN)) {
			this.runner.addClientCheck(new HttpClientReview(application, this.runner));
		}
	}

	// A bean, so that the first format finds it
	@Bean
	@Lazy
	PayloadListener rpcPayloadChecks(ConfigurableListableBeanFactory beans) {
		PayloadChecks checks = new PayloadChecks(beans, this.runner::report);
		this.runner.addClientCheck(checks);
		return checks;
	}

	@Override
	public void afterSingletonsInstantiated() {
		this.runner.run(List.of(new ServiceChecks(), new MigrationChecks(), new SkippedConstructors()));
	}

	// A child context may have no auto-configuration, and so no runner
	@Override
	public void onApplicationEvent(ContextRefreshedEvent event) {
		if (event.getApplicationContext() instanceof ConfigurableApplicationContext child
				&& child.getParent() != null) {
			new StartupCheckRunner(child).report(new ChildContextServices(child).find());
		}
	}

	// A warning may have to fail the startup
	@Override
	public boolean supportsAsyncExecution() {
		return false;
	}

}
