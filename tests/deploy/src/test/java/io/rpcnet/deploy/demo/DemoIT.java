package io.rpcnet.deploy.demo;

import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.deploy.support.CountingClient;
import io.rpcnet.deploy.support.Document;
import io.rpcnet.deploy.support.KeptCluster;
import io.rpcnet.deploy.support.Programs;
import io.rpcnet.deploy.support.Script;
import io.rpcnet.deploy.support.Script.Result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

/**
 * Runs the demo as a user does, with real processes and real signals, and the scripts for
 * operators against its nodes. Starting nodes takes most of the time, so one demo is kept
 * for all tests, with a last file that ends in the last of them.
 */
@Tag("slow")
@Tag("aot")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DemoIT {

	private static final Duration TIMEOUT = Duration.ofMinutes(5);

	@TempDir
	private static Path directory;

	private static final byte[] TEXT = Document.text(1, 500_000);

	private static final String TYPED = "Gr\u00fc\u00dfe, \u5b57. ";

	private static Path text;

	private static Path empty;

	private static Path pipe;

	private static KeptCluster cluster;

	// How many lines the files before the pipe have, whose progress is that of no other
	private static int progressOfFiles;

	@BeforeAll
	static void start() throws Exception {
		text = Files.write(directory.resolve("a text \"\u00e4\u5b57\".txt"), TEXT);
		empty = Files.createFile(directory.resolve("empty"));
		pipe = directory.resolve("pipe");
		assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
		// The first director has the http profile, and the second runs AOT-processed
		cluster = KeptCluster.start(directory, ("\ufeff" + TYPED).getBytes(StandardCharsets.UTF_16LE), "--directors",
				"2", "--workers", "2", text.toString(), empty.toString(), "/dev/stdin", pipe.toString());
	}

	@AfterAll
	static void stop() throws IOException {
		cluster.stop();
		try (Stream<Path> files = Files.list(KeptCluster.temporary(directory))) {
			assertThat(files.filter((file) -> file.getFileName().toString().startsWith("rpcnet-demo."))).isEmpty();
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "director-1", "director-2", "worker-1", "worker-2" })
	void nodeCanBeReached(String label) throws Exception {
		JsonNode node = cluster.nodes().get(label);
		assertThat(cluster.nodes()).hasSize(4);
		assertThat(node.get("rpc").asString()).startsWith("127.0.0.1:");
		assertThat(node.get("gossip").asString()).startsWith("127.0.0.1:");
		assertThat(List.of("ca", "certificate", "key"))
			.allSatisfy((file) -> assertThat(Path.of(node.get(file).asString())).isRegularFile());
		assertThat(health(label, "liveness")).contains("\"UP\"");
		assertThat(health(label, "readiness")).contains("\"UP\"");
		assertThat(cluster.process(label).info().commandLine().orElseThrow()).contains("java", "-jar",
				"sample-" + node.get("role").asString() + "-");
	}

	@Test
	void tokenDecidesInPlaceOfTheCertificate() throws Exception {
		JsonNode worker = cluster.nodes().get("worker-1");
		assertThat(count(worker, worker.get("token").asString())).isEqualTo("worker-1");
		Result other = Script.run("dev-token", "--directory=" + KeptCluster.certificates(directory), "--permissions",
				"text:analyze", "--expires=5m");
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> count(worker, other.out().strip()))
			.satisfies((ex) -> assertThat(ex.status()).isEqualTo(RpcStatus.PERMISSION_DENIED));
	}

	@Test
	void printedCommandCountsWordsOverHttp() throws Exception {
		Result result = shell(printedCommand());
		assertThat(result.err()).isEmpty();
		assertThat(new JsonMapper().readTree(result.out()).get("words").valueStream().map(JsonNode::asString))
			.containsExactlyInAnyOrder("tea", "for", "two");
	}

	@Test
	void httpCallNeedsATokenWithThePermission() throws Exception {
		assertThat(status(printedCommand().replace("Authorization", "Other"))).isEqualTo("401");
		assertThat(status(printedCommand().replace("compute:execute", "text:analyze"))).isEqualTo("403");
	}

	@Test
	void callsAndManagementHaveSeparatePorts() throws Exception {
		String management = cluster.nodes().get("director-1").get("management").asString();
		assertThat(status(printedCommand().replaceFirst("/rpc/.*", "/actuator/rpcnet/resume"))).isEqualTo("404");
		assertThat(status(printedCommand().replaceFirst("https://[^/]+", management))).isEqualTo("404");
	}

	private static String printedCommand() {
		Matcher command = Pattern.compile("curl (.*\\\\\n)*.*").matcher(cluster.log());
		assertThat(command.find()).as(cluster.log()).isTrue();
		return command.group();
	}

	private static String status(String curl) throws Exception {
		return shell(curl + " -o /dev/null -w '%{http_code}'").out();
	}

	private static Result shell(String curl) throws Exception {
		assumeThat(Programs.isInstalled("curl")).as("curl is installed").isTrue();
		return Script.run(Map.of("no_proxy", "*"), "/usr/bin/env", "bash", "-c", curl);
	}

	private static Object count(JsonNode node, String token) {
		String contract = "--rpcnet.client.contracts.[text.WordCount].";
		try (ConfigurableApplicationContext caller = new SpringApplicationBuilder(CountingClient.class)
			.web(WebApplicationType.NONE)
			.run("--rpcnet.dev.enabled=true", "--rpcnet.dev.directory=" + KeptCluster.certificates(directory),
					"--rpcnet.cluster.enabled=false", "--rpcnet.client.wait-for-worker=1m",
					contract + "addresses=" + node.get("rpc").asString(), contract + "token.value=" + token)) {
			return caller.getBean(CountingClient.WordCount.class)
				.count(new byte[] { 'a' })
				.block(TIMEOUT)
				.get("worker");
		}
	}

	@Test
	@Order(1)
	void filesAreCountedAsUsersHaveThem() throws Exception {
		Document.assertResult(cluster.nextResult(), text.toString(), TEXT);
		Document.assertResult(cluster.nextResult(), empty.toString(), new byte[0]);
		Document.assertResult(cluster.nextResult(), "/dev/stdin", TYPED.getBytes(StandardCharsets.UTF_8));
	}

	@ParameterizedTest
	@ValueSource(strings = { "director-1", "director-2", "worker-1", "worker-2" })
	void healthyNodePassesItsProbes(String node) throws Exception {
		assertThat(Script.run("health-check", url(node))).isEqualTo(new Result(0, "health: yes\n", ""));
		assertThat(Script.run("health-check", "--endpoint=health", url(node)).out()).isEqualTo("health: yes\n");
		assertThat(Script.run("health-check", "--endpoint", "ready", url(node)).out()).isEqualTo("ready: yes\n");
	}

	@Test
	void urlMayComeFromTheEnvironment() throws Exception {
		Map<String, String> environment = Map.of("RPCNET_MANAGEMENT_URL", cluster.actuator("worker-1") + "/");
		assertThat(Script.run(environment, "health-check")).isEqualTo(new Result(0, "health: yes\n", ""));
	}

	@Test
	void healthyClusterIsShown() {
		Result result = await().atMost(TIMEOUT)
			.until(DemoIT::awaitHealthy, (shown) -> shown.out().contains("sample-client"));
		assertThat(result.out().lines()).satisfiesExactly(
				(line) -> assertThat(line).matches("LABEL +ROLE +STATE +ADDRESS +ID"),
				(line) -> assertThat(line).matches("director-1 +director +UP +127\\.0\\.0\\.1:\\d+ +[0-9a-f-]{36}"),
				(line) -> assertThat(line).matches("director-2 +director +UP +127\\.0\\.0\\.1:\\d+ +[0-9a-f-]{36}"),
				(line) -> assertThat(line).matches("sample-client +client +UP +127\\.0\\.0\\.1:\\d+ +[0-9a-f-]{36}"),
				(line) -> assertThat(line).matches("worker-1 +worker +UP +127\\.0\\.0\\.1:\\d+ +[0-9a-f-]{36}"),
				(line) -> assertThat(line).matches("worker-2 +worker +UP +127\\.0\\.0\\.1:\\d+ +[0-9a-f-]{36}"),
				(line) -> assertThat(line).isEqualTo("Workers available: 2, required: 1"));
		assertThat(result.err()).isEmpty();
	}

	@Test
	void tooFewWorkersAreAFailure() throws Exception {
		awaitHealthy();
		Result result = Script.run("cluster-health", "--min-workers=3", url("director-1"));
		assertThat(result.status()).isEqualTo(1);
		assertThat(result.err()).isEqualTo("cluster-health: 2 workers are available, but 3 are required\n");
	}

	@Test
	void workerThatIsNotThereIsWaitedForInVain() throws Exception {
		Result result = Script.run("check-worker-registered", url("director-1"), "--timeout=1", "worker-9");
		assertThat(result.status()).isEqualTo(1);
		assertThat(result.err()).isEqualTo(
				"check-worker-registered: worker-9 was not registered within 1 s: it is not a member of the cluster\n");
		assertThat(Script.run("check-worker-registered", url("director-1"), "--timeout=1", "director-1").err())
			.contains("director-1 was not registered");
	}

	@Test
	void workerIsWaitedForUntilItJoins() throws Exception {
		Process waiting = Script.start(Map.of(), "check-worker-registered", url("director-1"), "--timeout=300",
				"worker-3");
		Path log = directory.resolve("worker-3.log");
		Process worker = cluster.startWorker("worker-3", log, "--spring.profiles.active=dev,json-logs");
		try {
			assertThat(Script.result(waiting)).isEqualTo(new Result(0, "worker-3 is registered\n", ""));
			assertThat(jsonLines(log)).anySatisfy((message) -> assertThat(message).startsWith("RPC listener started"));
		}
		finally {
			worker.destroy();
			assertThat(worker.waitFor(1, TimeUnit.MINUTES)).isTrue();
		}
		// Other tests count on two workers
		await().atMost(TIMEOUT).until(() -> awaitHealthy().out().contains("Workers available: 2"));
	}

	@Test
	void nodeIsDrainedAndTakesCallsAgain() throws Exception {
		assertThat(Script.run("drain", "--wait", url("worker-2"))).isEqualTo(new Result(0, "worker-2: DRAINED\n", ""));
		assertThat(Script.run("health-check", "--endpoint=ready", url("worker-2")).err()).contains("ready: no");
		assertThat(Script.run("health-check", "--endpoint=health", url("worker-2")).status()).isZero();
		await().atMost(TIMEOUT)
			.untilAsserted(() -> assertThat(Script.run("cluster-health", url("director-1")).err())
				.isEqualTo("cluster-health: worker-2 is DRAINING\n"));
		assertThat(Script.run("check-worker-registered", url("director-1"), "--timeout=1", "worker-2").err())
			.endsWith("it is DRAINING\n");
		assertThat(Script.run("resume", url("worker-2"))).isEqualTo(new Result(0, "worker-2: ACTIVE\n", ""));
		assertThat(Script.run("check-worker-registered", url("director-1"), "worker-2").status()).isZero();
		awaitHealthy();
	}

	@Test
	@Order(Integer.MAX_VALUE - 3)
	void killedWorkerLosesNothing() throws Exception {
		byte[] document = Document.text(3, 1_500_000);
		ProcessHandle worker = cluster.process("worker-2");
		progressOfFiles = progressLines().size();
		try (OutputStream sender = Files.newOutputStream(pipe)) {
			sender.write(document, 0, 1_000_000);
			await().atMost(TIMEOUT).until(() -> progress("chunks") > 0 && progress("inflight") == 0);
			double counted = progress("chunks");
			signal(worker, "STOP");
			sender.write(document, 1_000_000, 1_000_000);
			// Others get its chunks once it is found to be silent. If the worker has been
			// slow before, it may get none
			await().atMost(TIMEOUT)
				.until(() -> progress("retries") > 0 || (progress("chunks") > counted && progress("inflight") == 0));
			signal(worker, "KILL");
			sender.write(document, 2_000_000, document.length - 2_000_000);
		}
		JsonNode result = cluster.nextResult();
		Document.assertResult(result, pipe.toString(), document);
		await().atMost(TIMEOUT)
			.until(() -> cluster.log().contains("worker-2 (process " + worker.pid() + ") has exited"));
		await().atMost(TIMEOUT).until(() -> cluster.log().contains("The cluster stays up"));
	}

	private static Stream<String> alive() {
		return cluster.nodes().keySet().stream().filter((node) -> !node.equals("worker-2"));
	}

	@Test
	@Order(Integer.MAX_VALUE - 2)
	void whatIsNamedAnywhereIsThere() throws Exception {
		PublishedNames names = new PublishedNames(alive().map(cluster::actuator).toList());
		names.assertMetersAreThere();
		names.assertTagsAreThoseOfTheManual();
		names.assertEndpointsAreThere(cluster.actuator("worker-1"));
	}

	@Test
	@Order(Integer.MAX_VALUE - 1)
	void demoGoesOnUntilItIsStopped() throws Exception {
		List<ProcessHandle> processes = alive().map(cluster::process).toList();
		assertThat(cluster.isAlive()).isTrue();
		assertThat(cluster.stop()).isZero();
		assertThat(processes).noneMatch(ProcessHandle::isAlive);
	}

	@Test
	@Order(Integer.MAX_VALUE)
	void nodesRanGeneratedCodeAndLoggedNoError() throws Exception {
		String log = Files.readString(KeptCluster.nodesLog(directory));
		assertThat(log).contains("Drained in").doesNotContain(" ERROR ");
		if (System.getProperty("quick") == null) {
			assertThat(log).contains("Starting AOT-processed SampleDirectorApplication",
					"Starting AOT-processed SampleWorkerApplication");
		}
	}

	private static Result awaitHealthy() {
		return await().atMost(TIMEOUT)
			.until(() -> Script.run("cluster-health", url("director-1")), (result) -> result.status() == 0);
	}

	private static String url(String node) {
		return "--url=" + cluster.actuator(node);
	}

	private static String health(String node, String group) throws Exception {
		URI uri = URI.create(cluster.actuator(node) + "/health/" + group);
		return HttpClient.newHttpClient().send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString()).body();
	}

	private static List<String> jsonLines(Path log) throws IOException {
		JsonMapper mapper = new JsonMapper();
		return Files.readAllLines(log).stream().map((line) -> mapper.readTree(line).get("message").asString()).toList();
	}

	private static void signal(ProcessHandle process, String signal) throws Exception {
		Programs.signal(process.pid(), signal);
	}

	private static long progress(String field) {
		List<String> lines = progressLines();
		return lines.isEmpty() ? 0 : number(lines.get(lines.size() - 1), field);
	}

	private static List<String> progressLines() {
		return cluster.log()
			.lines()
			.filter((line) -> line.matches("progress .*inflight=\\d+ .*"))
			.skip(progressOfFiles)
			.toList();
	}

	private static long number(String line, String field) {
		Matcher matcher = Pattern.compile(" " + field + "=(\\d+)").matcher(line);
		assertThat(matcher.find()).isTrue();
		return Long.parseLong(matcher.group(1));
	}

}
