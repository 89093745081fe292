package io.rpcnet.settings;

import java.time.Duration;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringApplicationRunListener;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;

import io.rpcnet.internal.log.StartupWarnings;
import io.rpcnet.internal.settings.BoundProperties;
import io.rpcnet.lifecycle.WarningProperties;

/**
 * Gives an application its {@link StartupWarnings}. Fails on errors before any server
 * starts, and on fatal warnings before the runners are called.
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
		context.getBeanFactory().registerSingleton("rpcStartupErrors", new FirstPhase(warnings.collectErrors()));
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

	/**
	 * Runs a check after all singletons are initialized, and before the first one starts.
	 *
	 * @param check throws an exception to prevent the startup
	 */
	private record FirstPhase(Runnable check) implements SmartLifecycle {

		@Override
		public void start() {
			this.check.run();
		}

		@Override
		public void stop() {
		}

		@Override
		public boolean isRunning() {
			return false;
		}

		@Override
		public int getPhase() {
			return Integer.MIN_VALUE;
		}

	}

}
