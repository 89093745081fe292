package io.rpcnet.deploy.hosts;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

import io.rpcnet.deploy.support.Programs;
import io.rpcnet.deploy.support.SampleJars;
import io.rpcnet.deploy.support.Script;
import io.rpcnet.deploy.support.Script.Result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * A worker in a shop, behind address translation that lets nothing in, serves the clients
 * of a central cluster. Needs root, {@code iproute2}, {@code iptables} and
 * {@code haproxy}.
 */
@Tag("hosts")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class EdgeWorkerIT {

	private static final Duration TIMEOUT = Duration.ofMinutes(2);

	private static final String ATTACH = "--rpcnet.node.attach-to=10.0.0.30:8080";

	private static final List<String> DIRECTORS = List.of("director-1", "director-2", "director-3");

	@TempDir
	private static Path directory;

	private static RoutedNetworks networks;

	private static Process lastDirector;

	@BeforeAll
	static void start() throws Exception {
		Programs.require("haproxy", "iptables");
		networks = new RoutedNetworks("center", "shop");
		for (int i = 0; i < DIRECTORS.size(); i++) {
			networks.add(DIRECTORS.get(i), "center", "10.0.0.1" + i);
		}
		networks.add("worker-1", "center", "10.0.0.20");
		networks.add("balancer", "center", "10.0.0.30");
		networks.add("till", "center", "10.0.0.40");
		for (int i = 1; i <= 3; i++) {
			networks.add("shop-" + i, "shop", "10.0.1.1" + i);
		}
		router("-t", "nat", "-A", "POSTROUTING", "-s", "10.0.1.0/24", "-j", "MASQUERADE");
		router("-A", "FORWARD", "-d", "10.0.1.0/24", "-m", "conntrack", "--ctstate", "NEW", "-j", "DROP");
		for (String node : DIRECTORS) {
			lastDirector = run(node, "director", "--rpcnet.cluster.seeds=10.0.0.10:7946",
					"--rpcnet.director.forward=text.WordCount,shop.Stock",
					"--rpcnet.director.attach.[*]=text.WordCount,shop.Stock",
					"--rpcnet.cluster.readiness.min-workers=0");
		}
		String configuration = Files.readString(Path.of("../../deploy/balancer/haproxy.cfg"));
		for (String node : DIRECTORS) {
			configuration = configuration.replace(node + ":", networks.address(node) + ":");
		}
		networks.start("balancer", Map.of(), directory.resolve("balancer.log"), "sh", "-c",
				"PATH=$PATH:/usr/sbin exec haproxy -db -f \"$1\"", "sh",
				Files.writeString(directory.resolve("haproxy.cfg"), configuration).toString());
		run("shop-1", "worker", "--rpcnet.node.role=worker", ATTACH);
	}

	@AfterAll
	static void stop() throws Exception {
		networks.stop();
	}

	private static void router(String... arguments) throws Exception {
		List<String> command = new ArrayList<>(List.of("iptables"));
		command.addAll(List.of(arguments));
		Result result = Script
			.result(new ProcessBuilder(networks.on("router", command.toArray(String[]::new))).start());
		assertThat(result.status()).as(result.err()).isZero();
	}

	private static Process run(String node, String sample, String... arguments) throws IOException {
		String address = networks.address(node);
		List<String> program = List.of("-jar", SampleJars.of(sample).toString(), "--spring.profiles.active=dev",
				"--rpcnet.server.address=" + address, "--rpcnet.cluster.address=" + address,
				"--server.address=" + address);
		return java(node, program, arguments);
	}

	private static Process runShopProgram(String host, String kind, String... arguments) throws IOException {
		return java(host, List.of("-cp", System.getProperty("java.class.path"), ShopProgram.class.getName(), kind,
				"--rpcnet.dev.enabled=true"), arguments);
	}

	private static Process java(String host, List<String> program, String... arguments) throws IOException {
		List<String> command = new ArrayList<>(
				List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx256m",
						"-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
		command.addAll(program);
		command.addAll(List.of("--rpcnet.node.label=" + host, "--rpcnet.dev.directory=" + directory.resolve("dev")));
		command.addAll(List.of(arguments));
		return networks.start(host, Map.of(), directory.resolve(host + ".log"), command.toArray(String[]::new));
	}

	private static void awaitLog(String host, String text) {
		await().atMost(TIMEOUT)
			.untilAsserted(() -> assertThat(Files.readString(directory.resolve(host + ".log"))).contains(text));
	}

	/** Return what a call from the till prints, which has the label of the worker. */
	private static String call(String address) throws Exception {
		Path dev = directory.resolve("dev");
		Result result = Script.result(new ProcessBuilder(networks.on("till",
				Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1", "-jar",
				"../../rpcnet-cli/target/rpcnet", "call", "text.WordCount.count", "tea", "--to", address, "--timeout",
				"10", "--authority", dev.resolve("ca.pem").toString(), "--certificate",
				dev.resolve("node.pem").toString(), "--key", dev.resolve("node-key.pem").toString()))
			.start());
		return result.out() + result.err();
	}

	private static void awaitAnswerOf(String worker, String address, Duration longest) {
		await().atMost(longest)
			.pollInterval(Duration.ofMillis(200))
			.untilAsserted(() -> assertThat(call(address)).contains("\"worker\":\"" + worker + "\""));
	}

	@Test
	@Order(1)
	void shopIsCalledThroughTheBalancerAndEachDirector() {
		awaitAnswerOf("shop-1", "10.0.0.30:8080", TIMEOUT);
		for (String node : DIRECTORS) {
			awaitAnswerOf("shop-1", networks.address(node) + ":8080", TIMEOUT);
		}
	}

	@Test
	@Order(2)
	void allKindsOfCallsReachAShop() throws Exception {
		runShopProgram("shop-2", "shop", ATTACH);
		for (String address : List.of("10.0.0.30", "10.0.0.10", "10.0.0.11", "10.0.0.12")) {
			runShopProgram("till", "till", "--rpcnet.cluster.enabled=false",
					"--rpcnet.client.directors=" + address + ":8080")
				.waitFor();
			awaitLog("till", "Answers: [3, [tea-1, tea-2], [1, 3, 6], true]");
		}
	}

	@Test
	@Order(3)
	void whenTheLinkIsCutThenOthersServeUntilItIsBack() throws Exception {
		Process otherWorker = run("worker-1", "worker", "--rpcnet.cluster.seeds=10.0.0.10:7946");
		awaitAnswerOf("worker-1", "10.0.0.30:8080", TIMEOUT);
		router("-I", "FORWARD", "-s", "10.0.1.0/24", "-j", "DROP");
		router("-I", "FORWARD", "-d", "10.0.1.0/24", "-j", "DROP");
		long begun = System.nanoTime();
		List<Long> millis = new ArrayList<>();
		while (System.nanoTime() - begun < TimeUnit.SECONDS.toNanos(20)) {
			long called = System.nanoTime();
			assertThat(call("10.0.0.30:8080")).contains("\"worker\":\"worker-1\"");
			millis.add(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - called));
		}
		Files.writeString(Path.of("target/edge-worker.txt"),
				"Calls without the link, in ms, each with the start of the command: %s%n".formatted(millis));
		// It would answer some of the calls that show when the shop serves again
		otherWorker.destroy();
		otherWorker.waitFor();
		router("-D", "FORWARD", "-s", "10.0.1.0/24", "-j", "DROP");
		router("-D", "FORWARD", "-d", "10.0.1.0/24", "-j", "DROP");
		long mended = System.nanoTime();
		awaitAnswerOf("shop-1", "10.0.0.30:8080", TIMEOUT);
		append("It serves again after %d ms%n", mended);
		for (String node : DIRECTORS) {
			awaitAnswerOf("shop-1", networks.address(node) + ":8080", TIMEOUT);
		}
		append("It serves through each director after %d ms%n", mended);
	}

	@Test
	@Order(4)
	void whenADirectorIsKilledThenTheShopServesThroughTheOthers() throws Exception {
		long killed = System.nanoTime();
		lastDirector.destroyForcibly().waitFor();
		awaitAnswerOf("shop-1", "10.0.0.30:8080", TIMEOUT);
		append("A director is killed: it serves through the balancer after %d ms%n", killed);
	}

	@Test
	@Order(5)
	void whenAShopIsTerminatedThenNoCallFails() throws Exception {
		Process shop = runShopProgram("shop-3", "shop", ATTACH);
		Process till = runShopProgram("till", "busy-till", "--rpcnet.cluster.enabled=false",
				"--rpcnet.client.directors=10.0.0.30:8080");
		awaitLog("shop-3", ShopProgram.CALLED);
		shop.destroy();
		shop.waitFor();
		till.getOutputStream().close();
		till.waitFor();
		assertThat(Files.readString(directory.resolve("till.log"))).containsPattern("Answers: \\{3=\\d+}");
	}

	private static void append(String text, long since) throws IOException {
		Files.writeString(Path.of("target/edge-worker.txt"),
				text.formatted(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - since)), StandardOpenOption.APPEND);
	}

}
