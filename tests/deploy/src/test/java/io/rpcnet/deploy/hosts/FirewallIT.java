package io.rpcnet.deploy.hosts;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import io.rpcnet.deploy.support.Programs;
import io.rpcnet.deploy.support.SampleJars;
import io.rpcnet.deploy.support.Script;
import io.rpcnet.deploy.support.Script.Result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Loads the firewall rules on a router between the samples, clients and others. Needs
 * root, {@code iproute2}, {@code nftables} and {@code curl}:
 * {@code ./mvnw -Phosts verify}.
 */
@Tag("hosts")
class FirewallIT {

	private static final String RULES = Path.of("../../deploy/firewall/rpcnet.nft")
		.toAbsolutePath()
		.normalize()
		.toString();

	private static final Duration TIMEOUT = Duration.ofMinutes(2);

	@TempDir
	private static Path directory;

	private static RoutedNetworks networks;

	static Stream<Connection> open() {
		return Stream.of(new Connection("client", "director", 8080), new Connection("director", "worker", 8080),
				new Connection("director", "worker", 7946), new Connection("director", "worker", 22),
				new Connection("monitoring", "worker", 9090), new Connection("balancer", "director", 8080),
				new Connection("balancer", "director", 9090), new Connection("worker", "director", 8080),
				new Connection("worker", "director", 7946), new Connection("worker", "logs", 9200),
				new Connection("worker", "client", 22), new Connection("office", "worker", 9090),
				new Connection("client", "office", 22), new Connection("client", "director", 8443));
	}

	static Stream<Connection> closed() {
		return Stream.of(new Connection("client", "director", 7946), new Connection("client", "director", 9090),
				new Connection("client", "logs", 9200), new Connection("client", "worker", 8080),
				new Connection("client", "worker", 7946), new Connection("client", "worker", 22),
				new Connection("balancer", "worker", 9090), new Connection("balancer", "director", 7946),
				new Connection("director", "worker", 9090), new Connection("worker", "director", 9090),
				new Connection("worker", "director", 22), new Connection("worker", "logs", 22),
				new Connection("worker", "monitoring", 22), new Connection("worker", "director", 8443));
	}

	@BeforeAll
	static void start() throws Exception {
		Programs.require("nft", "curl");
		networks = new RoutedNetworks("public", "management", "workers", "office");
		networks.add("client", "public", "10.0.0.5");
		networks.add("balancer", "public", "10.0.0.11");
		networks.add("director", "management", "10.0.1.11");
		networks.add("monitoring", "management", "10.0.1.21");
		networks.add("logs", "management", "10.0.1.31");
		networks.add("worker", "workers", "10.0.2.11");
		networks.add("office", "office", "10.0.3.5");
		for (String host : List.of("client", "monitoring", "worker", "office")) {
			listen(host, "22");
		}
		listen("director", "22", "8443");
		listen("logs", "22", "9200");
		node("director");
		node("worker");
		nft("add", "table", "inet", "mine");
		// Without the rules, every connection works
		Stream.concat(open(), closed())
			.forEach((connection) -> await().atMost(TIMEOUT).until(() -> connection.attempt() == 0));
		nft("-f", RULES);
		nft("-f", RULES);
	}

	private static void listen(String host, String... ports) throws IOException {
		String[] java = { java(), "-Xmx16m", "-XX:TieredStopAtLevel=1", "-cp", "target/test-classes",
				Listener.class.getName() };
		networks.start(host, Map.of(), log(host + "-listener"),
				Stream.concat(Stream.of(java), Stream.of(ports)).toArray(String[]::new));
	}

	private static void node(String role) throws IOException {
		String address = networks.address(role);
		Map<String, String> environment = Map.of("SPRING_PROFILES_ACTIVE", "dev", "RPCNET_DEV_DIRECTORY",
				directory.resolve("dev").toString(), "RPCNET_SERVER_ADDRESS", address, "RPCNET_CLUSTER_ADDRESS",
				address, "SERVER_ADDRESS", address, "RPCNET_CLUSTER_SEEDS", networks.address("director") + ":7946");
		networks.start(role, environment, log(role), java(), "-Xmx256m", "-XX:TieredStopAtLevel=1", "-jar",
				SampleJars.of(role).toString());
	}

	private static String java() {
		return Path.of(System.getProperty("java.home"), "bin", "java").toString();
	}

	private static Path log(String name) {
		return directory.resolve(name + ".log");
	}

	private static String nft(String... arguments) throws Exception {
		String[] command = Stream.concat(Stream.of("nft"), Stream.of(arguments)).toArray(String[]::new);
		Result result = Script.result(new ProcessBuilder(networks.on("router", command)).start());
		assertThat(result.status()).as(result.err()).isZero();
		return result.out();
	}

	@AfterAll
	static void stop() throws Exception {
		if (networks != null) {
			networks.stop();
		}
	}

	@ParameterizedTest
	@MethodSource("open")
	void listedConnectionWorks(Connection connection) throws Exception {
		assertThat(connection.attempt()).isZero();
	}

	@ParameterizedTest
	@MethodSource("closed")
	void otherConnectionIsRejectedBeforeItTimesOut(Connection connection) throws Exception {
		assertThat(connection.attempt()).as("124 would be a time-out").isEqualTo(1);
		assertThat(log("attempts")).content().contains("No route to host");
	}

	@Test
	void nodesOnBothSidesAreOneCluster() {
		String[] health = networks.on("monitoring", Script.DIRECTORY.resolve("cluster-health").toString(),
				"--url=http://%s:9090/actuator".formatted(networks.address("worker")));
		await().atMost(TIMEOUT).untilAsserted(() -> {
			Result result = Script.result(new ProcessBuilder(health).start());
			assertThat(result.status()).as(result.toString()).isZero();
			assertThat(result.out()).contains("sample-director", "sample-worker");
		});
	}

	@Test
	void otherTablesStay() throws Exception {
		assertThat(nft("list", "tables").lines()).containsExactlyInAnyOrder("table inet mine", "table inet rpcnet");
	}

	/**
	 * A connection from one host to a port of another.
	 */
	record Connection(String from, String to, int port) {

		/** Try to connect, and return 0 if it worked. */
		int attempt() throws Exception {
			return new ProcessBuilder(networks.on(this.from, "timeout", "10", "bash", "-c", "exec 3<>/dev/tcp/$0/$1",
					networks.address(this.to), Integer.toString(this.port)))
				.redirectErrorStream(true)
				.redirectOutput(log("attempts").toFile())
				.start()
				.waitFor();
		}

	}

}
