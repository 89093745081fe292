package io.rpcnet.lifecycle;

import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.TestCertificates;
import io.rpcnet.client.ImportRpcClients;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that closed applications leave nothing behind when several ran in one JVM, as
 * with Spring's cache of test contexts.
 */
@Tag("slow")
class ClosedApplicationTests {

	private final TestCertificates certificates = new TestCertificates();

	@TempDir
	private Path folder;

	@Test
	void whenApplicationsHaveClosedThenNothingHoldsThem() {
		List<WeakReference<ConfigurableApplicationContext>> closed = openAndClose();
		Awaitility.await().untilAsserted(() -> {
			System.gc();
			assertThat(closed).extracting(WeakReference::get).containsOnlyNulls();
		});
	}

	private List<WeakReference<ConfigurableApplicationContext>> openAndClose() {
		List<ConfigurableApplicationContext> open = new ArrayList<>();
		try {
			open.add(start());
			open.add(start("rpcnet.cluster.seeds=127.0.0.1:"
					+ open.get(0).getEnvironment().getProperty("local.rpcnet.cluster.port")));
			open.forEach((application) -> assertThat(application.getBean(Echo.class).echo("a")).isEqualTo("a"));
			return open.stream().map(WeakReference::new).toList();
		}
		finally {
			open.forEach(ConfigurableApplicationContext::close);
		}
	}

	private ConfigurableApplicationContext start(String... more) {
		Stream<String> settings = Stream.of("rpcnet.server.ssl.bundle=node", "rpcnet.server.address=127.0.0.1",
				"rpcnet.server.port=0", "rpcnet.cluster.address=127.0.0.1", "rpcnet.cluster.port=0");
		return new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
			.properties(Stream.of(settings, Stream.of(this.certificates.write(this.folder, "node")), Stream.of(more))
				.flatMap((some) -> some)
				.toArray(String[]::new))
			.run();
	}

	@RpcContract(name = "closed.Echo")
	interface Echo {

		String echo(String text);

	}

	@RpcService
	static class EchoService implements Echo {

		@Override
		public String echo(String text) {
			return text;
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(EchoService.class)
	@ImportRpcClients(types = Echo.class)
	static class Application {

	}

}
