package io.rpcnet.deploy.hosts;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;

import io.rpcnet.cluster.NodeRegistry;
import io.rpcnet.cluster.NodeRole;
import io.rpcnet.deploy.support.AnalyzingClient;
import io.rpcnet.deploy.support.Script;
import io.rpcnet.deploy.support.Script.Result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Brings nodes into the states of the runbooks, and runs the commands of the guide as
 * they are, but for the name of the node. Needs root, {@code iproute2} and
 * {@code iptables}: {@code ./mvnw -Phosts verify}.
 */
@Tag("hosts")
class RunbooksIT {

	private static final List<String> NODES = List.of("director-1", "director-2", "worker-1", "worker-2", "slow",
			"limited", "expiring");

	private static final Duration TIMEOUT = Duration.ofMinutes(2);

	/** On a busy machine, a node that starts next to six others takes minutes. */
	private static final Duration STARTUP_TIMEOUT = Duration.ofMinutes(10);

	@TempDir
	private static Path directory;

	private static Path disk;

	private static SampleHosts nodes;

	private static ConfigurableApplicationContext client;

	private static Disposable load;

	@BeforeAll
	static void start() throws Exception {
		nodes = new SampleHosts(directory, NODES);
		disk = Files.createDirectory(directory.resolve("disk"));
		assertThat(nodes.run("mount -t tmpfs -o size=64m none " + disk).err()).isEmpty();
		nodes.start("director-1", Map.of());
		nodes.start("director-2", Map.of());
		nodes.start("worker-1",
				Map.of("LOGGING_FILE_NAME", disk.resolve("node.log").toString(), "LOGGING_LEVEL_IO_RPCNET_ACCESS",
						"debug", "MANAGEMENT_METRICS_SYSTEM_DISKSPACE_PATHS", disk.toString()));
		nodes.start("worker-2", Map.of());
		nodes.start("slow", Map.of("SAMPLE_SLOW_SHARE", "1"));
		nodes.start("limited", Map.of("RPCNET_SERVER_MAX_PAYLOAD_SIZE", "1KB"));
		awaitHealthy(STARTUP_TIMEOUT);
		client = nodes.client(AnalyzingClient.class);
		byte[] document = "some words of a document, ".repeat(4000).getBytes(StandardCharsets.UTF_8);
		load = Flux.interval(Duration.ofMillis(100))
			.onBackpressureDrop()
			.flatMap((tick) -> client.getBean(AnalyzingClient.Analyzer.class)
				.analyze(Flux.just(document))
				.then()
				.onErrorComplete(), 4)
			.subscribe();
	}

	private static void awaitHealthy(Duration timeout) {
		nodes.awaitHealthy("director-1", 4, timeout);
		nodes.awaitHealthy("director-2", 4, timeout);
	}

	@AfterAll
	static void stop() throws Exception {
		if (client != null) {
			load.dispose();
			client.close();
		}
		if (nodes != null) {
			nodes.stop();
			assertThat(nodes.run("umount " + disk).err()).isEmpty();
		}
	}

	private static Result runbook(String tag, String node) throws Exception {
		return nodes.run(Script.ofGuide("runbooks.sh", tag).replace("worker-2", node));
	}

	private static void awaitRunbook(String tag, String node, ThrowingConsumer<Result> findings) {
		awaitRunbook(tag, node, TIMEOUT, findings);
	}

	private static void awaitRunbook(String tag, String node, Duration timeout, ThrowingConsumer<Result> findings) {
		await().atMost(timeout)
			.pollInterval(Duration.ofSeconds(1))
			.untilAsserted(() -> assertThat(runbook(tag, node)).satisfies(findings));
	}

	@Test
	void killedWorkerIsNamedAndFindsTheOthersWithASavedMemberList() throws Exception {
		assertThat(runbook("backup", "worker-2")).isEqualTo(new Result(0, "", ""));
		nodes.network().signal("worker-2", "KILL");
		try {
			awaitRunbook("down", "worker-2", (result) -> assertThat(result.err()).contains("cluster-health: worker-2 (",
					"failed at", "health-check: no response", "curl: (7)"));
		}
		finally {
			nodes.start("worker-2", Map.of("RPCNET_CLUSTER_SEEDS", "", "RPCNET_CLUSTER_SNAPSHOT_RESTORE",
					directory.resolve("members.json").toString()));
			awaitHealthy(STARTUP_TIMEOUT);
		}
	}

	@Test
	void frozenWorkerIsNamedAndDoesNotRespond() throws Exception {
		nodes.network().signal("worker-2", "STOP");
		try {
			awaitRunbook("down", "worker-2", (result) -> assertThat(result.err()).contains("cluster-health: worker-2 (",
					"failed at", "health-check: no response", "curl: (28)"));
		}
		finally {
			nodes.network().signal("worker-2", "CONT");
			awaitHealthy(TIMEOUT);
		}
	}

	@Test
	void slowWorkerIsNamedFirstAndCanBeRelieved() throws Exception {
		awaitRunbook("slow", "slow",
				(result) -> assertThat(result.out()).containsPattern("\\ANODE.*\nslow +[1-9]\\d* +0 +[2-9]\\d\\d")
					.contains("process_cpu_usage", "system_cpu_usage", "jvm_gc_pause_seconds_sum"));
		assertThat(runbook("relieve", "slow").out()).startsWith("slow: DRAIN");
		awaitRunbook("slow", "slow",
				(result) -> assertThat(result.out()).containsPattern("slow +0 ").containsPattern("worker-1 +[1-9]"));
		assertThat(runbook("resume", "slow").out()).isEqualTo("slow: ACTIVE\n");
		awaitHealthy(TIMEOUT);
	}

	@Test
	void workerThatRejectsCallsIsNamed() throws Exception {
		String command = "java -jar %s/%s --to %s:8080 --ca dev/ca.pem --certificate dev/node.pem --key dev/node-key.pem"
			.formatted(Path.of("../../rpcnet-cli/target").toAbsolutePath(),
					Script.ofGuide("runbooks.sh", "why").strip(), nodes.network().address("worker-1"));
		await().atMost(TIMEOUT)
			.pollInterval(Duration.ofSeconds(1))
			.untilAsserted(() -> assertThat(nodes.run(command).toString()).contains("to limited fail",
					"rpcnet.server.max-payload-size"));
	}

	@Test
	void nodesThatDoNotFindEachOtherListDifferentMembers() throws Exception {
		nodes.network().cut("worker-2", 7946);
		// The client is a member, too, and would carry gossip between the others
		nodes.network().cut("worker-2", gossipPortOfClient());
		try {
			// It keeps the members whose messages still arrive
			awaitListsApart((worker) -> assertThat(worker).contains("worker-2"));
			nodes.network().cutInbound("worker-2", 7946);
			awaitListsApart((worker) -> assertThat(worker).contains("worker-2").doesNotContain("worker-1"));
		}
		finally {
			nodes.network().mend("worker-2");
			awaitHealthy(TIMEOUT);
		}
	}

	private static void awaitListsApart(ThrowingConsumer<String> listOfWorker) {
		awaitRunbook("apart", "worker-2",
				(result) -> assertThat(result.out().split("Workers available.*\n")).satisfiesExactly(
						(director) -> assertThat(director).contains("worker-1").doesNotContain("worker-2"),
						listOfWorker));
	}

	private static int gossipPortOfClient() {
		String address = client.getBean(NodeRegistry.class)
			.all()
			.stream()
			.filter((node) -> node.role() == NodeRole.CLIENT)
			.findFirst()
			.orElseThrow()
			.gossipAddress();
		return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
	}

	@Test
	void directorThatReachesNoWorkerSaysSo() throws Exception {
		nodes.network().cut("director-1", 8080);
		try {
			await().atMost(TIMEOUT)
				.untilAsserted(() -> assertThat(
						nodes.run(Script.ofGuide("runbooks.sh", "few").replace("director-2", "director-1")).err())
					.contains("is unreachable"));
			awaitRunbook("blocked", "worker-2",
					(result) -> assertThat(result.err().lines()).singleElement()
						.asString()
						.contains("worker-1 is unreachable from the queried node", "worker-2 is unreachable"));
			awaitRunbook("ready", "director-1", (result) -> assertThat(result.err())
				.contains("health-check: ready: no:", "\"reason\":", "\"unreachable\":4"));
		}
		finally {
			nodes.network().mend("director-1");
			awaitHealthy(TIMEOUT);
		}
	}

	@Test
	void directorThatIsDownDoesNotRespond() throws Exception {
		nodes.network().signal("director-2", "KILL");
		try {
			await().atMost(TIMEOUT)
				.untilAsserted(() -> assertThat(nodes.run(Script.ofGuide("runbooks.sh", "few")).err())
					.startsWith("cluster-health: no response from http://director-2:9090/actuator: curl: (7)"));
		}
		finally {
			nodes.start("director-2", Map.of());
			awaitHealthy(STARTUP_TIMEOUT);
		}
	}

	@Test
	void workerWithAFullDiskGoesOnAndWritesItsLogAgainLater() throws Exception {
		Path log = disk.resolve("node.log");
		nodes.run("cat /dev/zero > " + disk.resolve("filler"));
		awaitRunbook("disk", "worker-1",
				(result) -> assertThat(result.out()).isEqualTo("disk_free_bytes{path=\"%s\"} 0.0\n".formatted(disk)));
		awaitHealthy(TIMEOUT);
		long size = Files.size(log);
		Files.delete(disk.resolve("filler"));
		await().atMost(TIMEOUT).until(() -> Files.size(log) > size);
	}

	@Test
	void certificateThatExpiresIsReplacedWithoutARestart() throws Exception {
		Path files = directory.resolve("expiring");
		assertThat(nodes.run("""
				mkdir -p expiring/certs expiring/trust
				openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 1 -subj /CN=expiring \\
					-keyout expiring/certs/tls.key -out expiring/certs/tls.crt
				cp expiring/certs/tls.crt expiring/trust/ca.crt
				""").status()).isZero();
		nodes.start("expiring", Map.of("SPRING_PROFILES_ACTIVE", "prod", "CERTIFICATES", files.toString(),
				"RPCNET_CLUSTER_SEEDS", "", "SPRING_SSL_BUNDLE_PEM_NODE_RELOADONUPDATE", "false"));
		awaitRunbook("certificates", "expiring", STARTUP_TIMEOUT,
				(result) -> assertThat(result.out()).contains("\"subject\":\"CN=expiring\"", "\"notAfter\":"));
		assertThat(nodes.run("make-certificates renewed && cp -r renewed/. expiring").err()).isEmpty();
		assertThat(runbook("reload", "expiring").out()).contains("\"TAKEN\"");
		assertThat(runbook("certificates", "expiring").out()).contains("\"subject\":\"CN=node\"");
		revokeAt(files);
	}

	private static void revokeAt(Path files) throws Exception {
		String serial = nodes.run(Script.ofGuide("runbooks.sh", "stolen").replace("/etc/rpcnet", files.toString()))
			.out()
			.strip();
		assertThat(serial).startsWith("serial=");
		nodes.run(Script.ofGuide("runbooks.sh", "revoke")
			.replace("/etc/rpcnet", files.toString())
			.replaceFirst("serial=\\w+", serial));
		await().atMost(TIMEOUT)
			.until(() -> Files.readString(directory.resolve("expiring.log")).contains("Revoked certificates: 1"));
	}

	@Test
	void clocksOfNodesAreShown() throws Exception {
		assertThat(runbook("clocks", "worker-2").out()).matches("\\S+Z\n(\"timestamp\":\"\\S+Z\"\n){2}");
	}

	@Test
	void checklistsPrintWhatTheySay() throws Exception {
		awaitHealthy(TIMEOUT);
		String certificates = directory.resolve("dev").toString();
		assertThat(nodes.run("PID=%d\n".formatted(nodes.network().process("worker-2")) + Script
			.ofGuide("checklists.sh", "before")
			.replace("/etc/rpcnet/trust/ca.crt", certificates + "/ca.pem")
			.replace("/etc/rpcnet/certs/tls.crt", certificates + "/node.pem")
			.replace("drain --wait && resume",
					"drain --url=http://worker-2:9090/actuator --wait && resume --url=http://worker-2:9090/actuator")))
			.satisfies((result) -> assertThat(result.err()).isEmpty(),
					(result) -> assertThat(result.out()).matches(certificates + """
							/node.pem: OK
							health: yes
							ready: yes
							worker-2: DRAINED
							worker-2: ACTIVE
							\\d{3,}
							"""));
		awaitHealthy(TIMEOUT);
		assertThat(nodes.run(Script.ofGuide("checklists.sh", "after"))).satisfies(
				(result) -> assertThat(result.err()).isEmpty(),
				(result) -> assertThat(result.out()).containsPattern("6 \"applicationVersion\":\"0").contains("NODE "));
	}

}
