package io.rpcnet.deploy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.yaml.snakeyaml.Yaml;

import io.rpcnet.deploy.support.CountingClient;
import io.rpcnet.deploy.support.Manifests;
import io.rpcnet.deploy.support.Programs;
import io.rpcnet.deploy.support.SampleJars;
import io.rpcnet.deploy.support.Script;
import io.rpcnet.deploy.support.Script.Result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Runs the services of the guide's Compose file without containers, each with its command
 * or environment and a separate address on this machine. The sample worker is
 * {@code shop}, and an application in this JVM is {@code checkout}. Needs {@code curl}:
 * {@code ./mvnw -Pcompose verify}.
 */
@Tag("compose")
class ComposeExampleIT {

	private static final Path EXAMPLE = Path.of("../../src-docs/src/docs/examples/compose.yml");

	private static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");

	private static final Duration TIMEOUT = Duration.ofMinutes(2);

	private static final String NETWORK = "127.%d.%d.".formatted(1 + ProcessHandle.current().pid() % 250,
			1 + ProcessHandle.current().pid() / 250 % 250);

	private static final String SHOP = NETWORK + 101;

	private static final String CHECKOUT = NETWORK + 102;

	@TempDir
	private Path directory;

	@Test
	void checkoutFindsAndCallsShop() throws Exception {
		Programs.require("curl");
		makeCertificates();
		Process shop = startShop();
		try {
			awaitHealthy(shop);
			try (ConfigurableApplicationContext checkout = startCheckout()) {
				CountingClient.WordCount client = checkout.getBean(CountingClient.WordCount.class);
				byte[] text = "one two".getBytes(StandardCharsets.UTF_8);
				await().atMost(TIMEOUT)
					.ignoreExceptions()
					.untilAsserted(() -> assertThat(client.count(text).block(TIMEOUT)).containsKey("counts"));
			}
		}
		finally {
			shop.destroyForcibly().waitFor(1, TimeUnit.MINUTES);
		}
	}

	private void makeCertificates() throws Exception {
		String user = Script.run("/usr/bin/env", "id", "-u").out().strip();
		String[] command = ((List<?>) service("certificates").get("entrypoint")).stream()
			.map((word) -> onThisMachine(word.toString().replace("10001", user)))
			.toArray(String[]::new);
		Map<String, String> environment = Map.of("PATH", Script.DIRECTORY + ":" + System.getenv("PATH"));
		Result result = Script.run(environment, "/usr/bin/env", command);
		assertThat(result.status()).as(result.err()).isZero();
	}

	private Process startShop() throws IOException {
		ProcessBuilder builder = new ProcessBuilder(JAVA.toString(), "-Xmx256m", "-XX:TieredStopAtLevel=1", "-jar",
				SampleJars.of("worker").toString());
		builder.environment().putAll(environment("shop", SHOP));
		return builder.redirectErrorStream(true).redirectOutput(this.directory.resolve("shop.log").toFile()).start();
	}

	private void awaitHealthy(Process shop) throws IOException {
		String url = "--url=http://%s:9090/actuator".formatted(SHOP);
		await().atMost(TIMEOUT).until(() -> !shop.isAlive() || Script.run("health-check", url).status() == 0);
		String log = Files.readString(this.directory.resolve("shop.log"));
		assertThat(shop.isAlive()).as("%s", log).isTrue();
	}

	private ConfigurableApplicationContext startCheckout() throws IOException {
		String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
		Map<String, Object> variables = new HashMap<>(environment("checkout", CHECKOUT));
		StandardEnvironment environment = new StandardEnvironment();
		environment.getPropertySources().replace(name, new SystemEnvironmentPropertySource(name, variables));
		return new SpringApplicationBuilder(CountingClient.class).web(WebApplicationType.NONE)
			.environment(environment)
			.run();
	}

	private Map<String, String> environment(String service, String address) throws IOException {
		Map<String, String> variables = new HashMap<>(
				Map.of("RPCNET_SERVER_ADDRESS", address, "RPCNET_CLUSTER_ADDRESS", address, "SERVER_ADDRESS", address));
		Manifests.map(service(service).get("environment"))
			.forEach((key, value) -> variables.put(key, onThisMachine(value.toString())));
		return variables;
	}

	private String onThisMachine(String value) {
		return value.replace("shop:", SHOP + ":").replace("/etc/rpcnet", this.directory.toString());
	}

	private static Map<String, Object> service(String name) throws IOException {
		Map<String, Object> file = new Yaml().load(Files.readString(EXAMPLE));
		return Manifests.map(Manifests.map(file.get("services")).get(name));
	}

}
