package io.rpcnet.deploy.hosts;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

import io.rpcnet.deploy.support.Programs;
import io.rpcnet.deploy.support.SampleJars;
import io.rpcnet.deploy.support.Script;
import io.rpcnet.deploy.support.Script.Result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * The samples on hosts of their own, and a shell that knows the names of the hosts. A
 * node whose name begins with {@code director} is a director, any other is a worker.
 */
final class SampleHosts {

	private final Path directory;

	private final Hosts hosts;

	SampleHosts(Path directory, List<String> nodes) throws Exception {
		Programs.require("curl");
		this.directory = directory;
		this.hosts = new Hosts(nodes);
		Files.writeString(directory.resolve(".curlrc"),
				nodes.stream()
					.map((node) -> "resolve = %s:9090:%s\n".formatted(node, this.hosts.address(node)))
					.collect(Collectors.joining()));
	}

	Hosts network() {
		return this.hosts;
	}

	/**
	 * Start a node.
	 * @param node its name
	 * @param settings environment variables in addition to what all nodes have
	 */
	void start(String node, Map<String, String> settings) throws IOException {
		String address = this.hosts.address(node);
		Map<String, String> environment = new HashMap<>(Map.of("SPRING_PROFILES_ACTIVE", "dev", "RPCNET_NODE_LABEL",
				node, "RPCNET_DEV_DIRECTORY", certificates(), "RPCNET_SERVER_ADDRESS", address,
				"RPCNET_CLUSTER_ADDRESS", address, "SERVER_ADDRESS", address, "RPCNET_CLUSTER_SEEDS", seed()));
		environment.putAll(settings);
		Path jar = SampleJars.of(node.startsWith("director") ? "director" : "worker");
		this.hosts.start(node, environment, this.directory.resolve(node + ".log"),
				List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx256m",
						"-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-jar", jar.toString()));
	}

	private String certificates() {
		return this.directory.resolve("dev").toString();
	}

	private String seed() {
		return this.hosts.address("director-1") + ":7946";
	}

	/**
	 * Start a client in this JVM, which joins the cluster.
	 * @param application its configuration
	 */
	ConfigurableApplicationContext client(Class<?> application) {
		return new SpringApplicationBuilder(application).web(WebApplicationType.NONE)
			.run("--spring.profiles.active=dev", "--rpcnet.dev.enabled=true",
					"--rpcnet.dev.directory=" + certificates(), "--rpcnet.node.role=client",
					"--rpcnet.cluster.address=" + this.hosts.own(), "--rpcnet.cluster.port=0",
					"--rpcnet.cluster.seeds=" + seed());
	}

	/**
	 * Wait until a director finds nothing wrong.
	 * @param director its name
	 * @param workers how many workers it must see
	 * @param timeout how long to wait
	 */
	void awaitHealthy(String director, int workers, Duration timeout) {
		String command = "cluster-health --min-workers=%d --url=http://%s:9090/actuator".formatted(workers, director);
		await().atMost(timeout)
			.pollInterval(Duration.ofSeconds(1))
			.untilAsserted(() -> assertThat(run(command).err()).isEmpty());
	}

	/**
	 * Run commands as an operator does who follows the runbooks.
	 */
	Result run(String commands) throws Exception {
		return Script.run(
				Map.of("HOME", this.directory.toString(), "PATH", Script.DIRECTORY + ":" + System.getenv("PATH"),
						"no_proxy", "*", "RPCNET_MANAGEMENT_URL", "http://director-1:9090/actuator"),
				"/bin/sh", "-c", "cd\n" + commands);
	}

	void stop() throws Exception {
		this.hosts.stop();
	}

}
