package io.rpcnet.cluster;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that nodes on one machine find each other in development mode, and that the test
 * of an application stays out of their cluster.
 */
class TwoNodesTests {

	private static final String TEST = "org.springframework.boot.test.context.SpringBootTestContextBootstrapper=true";

	private final List<ConfigurableApplicationContext> open = new ArrayList<>();

	@TempDir
	private Path folder;

	@AfterEach
	void stop() {
		this.open.forEach(ConfigurableApplicationContext::close);
	}

	@Test
	void nodesWithoutSeedsFindEachOther() {
		NodeRegistry first = start();
		NodeRegistry second = start();
		Awaitility.await().until(() -> first.all().size() == 2 && second.all().size() == 2);
	}

	@Test
	@Tag("slow")
	void testDoesNotJoinWhatRuns() {
		NodeRegistry running = start();
		NodeRegistry test = start(TEST, "rpcnet.cluster.seeds=127.0.0.1:" + port());
		// Joined after the test would have
		NodeRegistry other = start("rpcnet.cluster.seeds=127.0.0.1:" + port());
		Awaitility.await().until(() -> running.all().size() > 1 && other.all().size() > 1);
		assertThat(running.all()).hasSize(2);
		assertThat(test.all()).hasSize(1);
	}

	private String port() {
		return this.open.get(0).getEnvironment().getRequiredProperty("local.rpcnet.cluster.port");
	}

	private NodeRegistry start(String... settings) {
		Stream<String> common = Stream.of("rpcnet.dev.enabled=true", "rpcnet.dev.directory=" + this.folder,
				"rpcnet.cluster.enabled=true", "rpcnet.cluster.address=127.0.0.1");
		this.open.add(new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
			.properties(Stream.concat(common, Stream.of(settings)).toArray(String[]::new))
			.run());
		return this.open.get(this.open.size() - 1).getBean(NodeRegistry.class);
	}

	@EnableAutoConfiguration
	static class Application {

	}

}
