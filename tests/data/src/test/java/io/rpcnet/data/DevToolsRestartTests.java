package io.rpcnet.data;

import java.net.URL;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.devtools.restart.classloader.RestartClassLoader;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.io.DefaultResourceLoader;

import io.rpcnet.NodesExtension;
import io.rpcnet.Timeouts;

/**
 * Tests for an application that DevTools restarts without its service.
 */
class DevToolsRestartTests {

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.standalone()
		.properties("rpcnet.client.timeout=60s",
				"spring.autoconfigure.exclude=" + DataSourceAutoConfiguration.class.getName());

	@Test
	void onlyAFormerWorkerKeepsTheJvmAliveUntilTheNextRestart() {
		restart();
		awaitKeeper(false);
		restart(ValidationTests.Plain.class).close();
		awaitKeeper(false);
		ConfigurableApplicationContext incomplete = restart();
		awaitKeeper(true);
		incomplete.close();
		awaitKeeper(false);
	}

	private ConfigurableApplicationContext restart(Class<?>... services) {
		ClassLoader loader = new RestartClassLoader(getClass().getClassLoader(), new URL[0]);
		return this.nodes.start(ValidationTests.Application.class,
				(builder) -> builder.sources(services).resourceLoader(new DefaultResourceLoader(loader)));
	}

	private static void awaitKeeper(boolean alive) {
		Awaitility.await()
			.atMost(Timeouts.SOON)
			.until(() -> Thread.getAllStackTraces()
				.keySet()
				.stream()
				.anyMatch((thread) -> thread.getName().equals("rpcnet-keep-alive")) == alive);
	}

}
