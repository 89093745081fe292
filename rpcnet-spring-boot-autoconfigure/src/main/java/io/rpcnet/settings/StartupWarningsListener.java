package io.rpcnet.settings;

import java.time.Duration;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringApplicationRunListener;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;

import io.rpcnet.internal.log.StartupWarnings;
import io.rpcnet.internal.settings.BoundProperties;
import io.rpcnet.lifecycle.WarningProperties;

/**
 * Gives an application its {@link StartupWarnings}, and verifies them before its runners
 * are called.
 */
final class StartupWarningsListener implements SpringApplicationRunListener {

	private static final String PREFIX = "rpcnet.warnings";

	private Runnable unbind = () -> {
	};

	@Override
	public void contextLoaded(ConfigurableApplicationContext context) {
		StartupWarnings warnings = new StartupWarnings(BoundProperties.areSet(PREFIX, context.getEnvironment())
				? Binder.get(context.getEnvironment()).bindOrCreate(PREFIX, WarningProperties.class)
				: StartupWarnings.DEFAULTS);
		context.getBeanFactory().registerSingleton(StartupWarnings.BEAN, warnings);
		this.unbind = warnings.bind();
	}

	@Override
	public void started(ConfigurableApplicationContext context, @Nullable Duration timeTaken) {
		StartupWarnings.current().verify();
	}

	@Override
	public void ready(ConfigurableApplicationContext context, @Nullable Duration timeTaken) {
		this.unbind.run();
	}

	@Override
	public void failed(@Nullable ConfigurableApplicationContext context, Throwable exception) {
		this.unbind.run();
	}

}
