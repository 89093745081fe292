package io.rpcnet.deploy;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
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
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.io.FileSystemResource;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.rpcnet.deploy.support.AnalyzingClient;
import io.rpcnet.deploy.support.AnalyzingClient.Analyzer;
import io.rpcnet.deploy.support.AnalyzingClient.Missing;
import io.rpcnet.deploy.support.FreePorts;
import io.rpcnet.deploy.support.KeptCluster;
import io.rpcnet.deploy.support.Programs;
import io.rpcnet.deploy.support.Script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Lets a real Prometheus scrape the samples under a little load, with the configuration,
 * the rules and the alerts that we ship. Needs {@code prometheus}, {@code promtool} and
 * {@code prometheus-alertmanager} on the PATH: {@code ./mvnw -Pprometheus verify}.
 */
@Tag("prometheus")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PrometheusIT {

	private static final Path CONFIGURATION = Path.of("../../deploy/prometheus").toAbsolutePath().normalize();

	private static final Path ALERT_TESTS = Path.of("src/test/prometheus/alerts-test.yml").toAbsolutePath();

	private static final Path DASHBOARD = Path.of("../../deploy/grafana/rpcnet.json").toAbsolutePath().normalize();

	private static final int ALERTS_PORT = FreePorts.next();

	private static final Duration TIMEOUT = Duration.ofMinutes(1);

	@TempDir
	private static Path directory;

	private static KeptCluster cluster;

	private static ConfigurableApplicationContext client;

	private static Disposable load;

	private static Process prometheus;

	private static Process alertmanager;

	private static Process slowWorker;

	@BeforeAll
	static void start() throws Exception {
		Programs.require("prometheus", "promtool", "prometheus-alertmanager", "amtool", "curl");
		cluster = KeptCluster.start(directory, new byte[0], "--workers", "2");
		slowWorker = cluster.startWorker("slow", directory.resolve("slow.log"), "--sample.slow-share=1");
		client = client();
		load = load(client.getBean(Analyzer.class), client.getBean(Missing.class));
		alertmanager = alertmanager();
		prometheus = prometheus();
		await().atMost(TIMEOUT)
			.untilAsserted(() -> assertThat(query("up{job=~'rpcnet_.*'}")).hasSize(4)
				.allSatisfy((target) -> assertThat(value(target)).isEqualTo(1)));
	}

	@AfterAll
	static void stop() throws Exception {
		for (Process process : new Process[] { prometheus, alertmanager, slowWorker }) {
			if (process != null) {
				process.destroy();
				assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
			}
		}
		if (load != null) {
			load.dispose();
			client.close();
		}
		if (cluster != null) {
			cluster.close();
		}
	}

	private static ConfigurableApplicationContext client() {
		List<String> arguments = new ArrayList<>(cluster.toJoin());
		arguments.addAll(List.of("--rpcnet.node.role=client", "--rpcnet.node.label=load",
				"--rpcnet.client.contracts.[text.Missing].addresses=" + cluster.rpc("worker-1")));
		return new SpringApplicationBuilder(AnalyzingClient.class).web(WebApplicationType.NONE)
			.run(arguments.toArray(String[]::new));
	}

	private static Disposable load(Analyzer analyzer, Missing missing) {
		byte[] document = "some words of a document, ".repeat(4000).getBytes(StandardCharsets.UTF_8);
		return Flux.interval(Duration.ofMillis(200))
			.onBackpressureDrop()
			.concatMap((tick) -> analyzer.analyze(Flux.just(document))
				.then(missing.call().onErrorComplete())
				.onErrorComplete())
			.subscribe();
	}

	private static Process alertmanager() throws IOException {
		String configuration = Files.readString(CONFIGURATION.resolve("alertmanager.yml"))
			.replaceAll("group_(wait|interval): \\w+", "group_$1: 1s");
		Path used = Files.writeString(directory.resolve("alertmanager.yml"), configuration);
		return new ProcessBuilder("prometheus-alertmanager", "--config.file=" + used,
				"--storage.path=" + directory.resolve("alerts"), "--web.listen-address=127.0.0.1:" + ALERTS_PORT,
				"--cluster.listen-address=")
			.redirectErrorStream(true)
			.redirectOutput(directory.resolve("alertmanager.log").toFile())
			.start();
	}

	private static Process prometheus() throws IOException {
		Files.copy(CONFIGURATION.resolve("rules.yml"), directory.resolve("rules.yml"));
		// Unchanged, except for shorter delays
		Files.writeString(directory.resolve("alerts.yml"),
				Files.readString(CONFIGURATION.resolve("alerts.yml"))
					.replaceAll("(?m)^( *)for: \\w+$", "$1for: 1s")
					.replace("interval: 30s", "interval: 1s"));
		String configuration = Files.readString(CONFIGURATION.resolve("prometheus.yml"))
			.replaceFirst("\\['director-1.*]", "['" + target("director-1") + "']")
			.replaceFirst("\\['worker-1.*]",
					"['%s', '%s', '%s']".formatted(target("worker-1"), target("worker-2"), slowTarget()))
			.replace("alertmanager:9093", "127.0.0.1:" + ALERTS_PORT)
			// A job with metrics, but without RpcNet
			.replace("balancer:8405", "127.0.0.1:" + ALERTS_PORT)
			.replaceAll("interval: 15s", "interval: 1s");
		Path used = Files.writeString(directory.resolve("prometheus.yml"), configuration);
		return new ProcessBuilder("prometheus", "--config.file=" + used,
				"--storage.tsdb.path=" + directory.resolve("data"), "--web.listen-address=127.0.0.1:0")
			.redirectErrorStream(true)
			.redirectOutput(log().toFile())
			.start();
	}

	private static String target(String node) {
		return URI.create(cluster.actuator(node)).getAuthority();
	}

	private static String slowTarget() {
		Pattern started = Pattern.compile("Netty started on port (\\d+)");
		return "127.0.0.1:" + await().atMost(TIMEOUT)
			.until(() -> started.matcher(Files.readString(directory.resolve("slow.log")))
				.results()
				.map((found) -> found.group(1))
				.findFirst(), Optional::isPresent)
			.orElseThrow();
	}

	private static Path log() {
		return directory.resolve("prometheus.log");
	}

	@Test
	void whatIsShippedIsAccepted() throws Exception {
		assertThat(promtool("check", "config", CONFIGURATION.resolve("prometheus.yml").toString()))
			.contains("2 rule files found", "SUCCESS");
	}

	@Test
	void alertsFireWhenTheyShould() throws Exception {
		assertThat(promtool("test", "rules", ALERT_TESTS.toString())).contains("SUCCESS");
	}

	@ParameterizedTest
	@ValueSource(strings = { "rpc_requests_total{side='server', service='text.WordCount', method='count', status='OK'}",
			"rpc_requests_total{side='client', service='text.WordCount', method='count', status='OK'}",
			"rpc_requests_total{side='server', service='unknown', method='unknown', status='UNIMPLEMENTED'}",
			"rpc_latency_seconds_bucket{side='server', service='text.WordCount', method='count', le='0.001'}",
			"rpc_latency_seconds_bucket{side='client', service='text.WordCount', method='count', le='+Inf'}",
			"rpc_latency_seconds_count{side='server', service='text.WordCount', method='count'}",
			"rpc_errors_total{side='server', type='unimplemented', service='unknown', method='unknown'}",
			"rpc_requests_in_flight{side='server'}", "rpc_requests_in_flight{side='client'}",
			"rpc_connections{side='server'}", "rpc_connections{side='client'}",
			"rpc_payload_bytes_sum{side='server', direction=~'.+'}",
			"rpc_stream_items_total{side='server', service='text.Analyzer', method='analyze'}",
			"rpc_stream_first_item_seconds_bucket{side='server', service='text.Analyzer', method='analyze'}",
			"rpc_stream_duration_seconds_count{side='server', service='text.Analyzer', method='analyze'}",
			"rpc_streams_live{side='server', service='text.Analyzer', method='analyze'}",
			"cluster_healthy_workers == 3", "cluster_contract_workers{service='text.WordCount'} == 3",
			"cluster_members{role='director', state='up'} == 1", "cluster_members{role='worker', state='up'} == 3",
			"cluster_partitioned == 0", "rpc_certificate_expiry_seconds{bundle=~'.+', chain=~'.+'} > 0",
			"rpc_certificate_lifetime_seconds{bundle=~'.+', chain=~'.+'} > 0",
			"sum by (instance) (cluster_members{job='rpcnet_directors', role!='client'}) == scalar(count(up{job!='balancer'} == 1))",
			"disk_free_bytes{job='rpcnet_workers', path=~'.+'} / disk_total_bytes > 0",
			"rpc_node_latency_seconds_bucket{job='rpcnet_directors', node='worker-1', le='1.0'}",
			"rpc_node_latency_seconds_count{job='rpcnet_directors', node='slow'}",
			"rpc_node_failures_total{job='rpcnet_directors', node='worker-1'} == 0" })
	void meterIsFound(String series) {
		awaitResult(series);
	}

	@ParameterizedTest
	@ValueSource(strings = { "0.001", "0.005", "0.01", "0.05", "0.1", "0.5", "1.0", "+Inf" })
	void bucketIsFound(String bound) {
		awaitResult("rpc_latency_seconds_bucket{side='server', le='%s'}".formatted(bound));
	}

	static Stream<String> recordedSeries() throws IOException {
		return values("rules.yml", "record");
	}

	@ParameterizedTest
	@MethodSource("recordedSeries")
	void panelShowsSomething(String recorded) {
		await().atMost(TIMEOUT)
			.untilAsserted(() -> assertThat(query(recorded)).isNotEmpty()
				.anySatisfy((result) -> assertThat(value(result)).isPositive()));
	}

	static Stream<String> alerts() throws IOException {
		return values("alerts.yml", "expr");
	}

	@ParameterizedTest
	@MethodSource("alerts")
	void alertCanBeAsked(String expression) {
		// A query that cannot work fails; whether it
		// fires is for alertsFireWhenTheyShould
		assertThat(query(expression)).isNotNull();
	}

	static Stream<String> dashboardQueries() throws IOException {
		return new JsonMapper().readTree(Files.readString(DASHBOARD))
			.get("panels")
			.valueStream()
			.flatMap((panel) -> panel.get("targets").valueStream())
			.map((target) -> target.get("expr").asString());
	}

	@ParameterizedTest
	@MethodSource("dashboardQueries")
	void panelOfTheDashboardHasData(String expression) {
		awaitResult(expression.replace("$__rate_interval", "30s")
			.replace("[1d:1m]", "[1d:1s]")
			.replaceAll("\\$(job|instance|service)", ".*"));
	}

	@Test
	void allJobsOfTheDashboardAreThoseWithRpcNet() throws IOException {
		awaitResult("up{job='balancer'} == 1");
		assertThat(query("count by (job) (up{job=~'%s'})".formatted(allJobsOfTheDashboard())))
			.extracting((result) -> result.at("/metric/job").asString())
			.containsExactlyInAnyOrder("rpcnet_directors", "rpcnet_workers");
	}

	// Grafana replaces "All" with allValue, or else with all values of the variable
	private static String allJobsOfTheDashboard() throws IOException {
		JsonNode job = new JsonMapper().readTree(Files.readString(DASHBOARD)).at("/templating/list/1");
		String series = job.at("/query/query").asString().replaceFirst("label_values\\((.+), job\\)", "$1");
		List<String> values = query(series).stream().map((result) -> result.at("/metric/job").asString()).toList();
		return job.path("allValue").asString(String.join("|", values));
	}

	@Test
	@Order(Integer.MAX_VALUE - 1)
	void workerThatStandsStillMostOfTheTimeIsNamed() throws Exception {
		String worker = String.valueOf(cluster.process("worker-1").pid());
		Process halting = new ProcessBuilder("sh", "-c",
				"trap 'kill -CONT $0; exit' TERM; while kill -STOP $0; do sleep 1.2; kill -CONT $0; sleep 0.15; done",
				worker)
			.start();
		try {
			// Of the last seconds alone: the first calls of all were slow as well
			awaitResult(
					"histogram_quantile(0.99, sum by (le) (rate(rpc_node_latency_seconds_bucket{node='worker-1'}[15s]))) > 1");
			awaitAlert("CalledNodeSlow", "node", "worker-1");
		}
		finally {
			halting.destroy();
			assertThat(halting.waitFor(1, TimeUnit.MINUTES)).isTrue();
		}
	}

	@Test
	void checklistsPrintWhatTheySay() throws Exception {
		assertThat(checklist("monitoring").err()).isEmpty();
		awaitAlert("Test", "severity", "critical");
		assertThat(checklist("figures").out()).contains("rpcnet:latency_seconds:p99{job=\"rpcnet_workers\"}");
	}

	private static Script.Result checklist(String tag) throws Exception {
		return Script.run("/bin/sh", "-c",
				"cd %s\n".formatted(CONFIGURATION) + Script.ofGuide("checklists.sh", tag)
					.replace("http://prometheus:9090", "http://" + address())
					.replace("http://alertmanager:9093", "http://127.0.0.1:" + ALERTS_PORT));
	}

	private static void awaitAlert(String name, String label, String value) {
		await().atMost(Duration.ofMinutes(2))
			.ignoreExceptions()
			.untilAsserted(() -> assertThat(get("127.0.0.1:" + ALERTS_PORT, "/api/v2/alerts").valueStream()
				.map((alert) -> alert.get("labels"))
				.filter((labels) -> labels.path("alertname").asString().equals(name))
				.map((labels) -> labels.path(label).asString())).contains(value));
	}

	@Test
	@Order(Integer.MAX_VALUE)
	void slowAndKilledWorkersRaiseTheirAlerts() throws Exception {
		awaitAlert("HighLatency", "instance", slowTarget());
		// Told by the operating system alone
		assertThat(cluster.process("worker-2").destroyForcibly()).isTrue();
		awaitAlerts("NodeDown", "LowWorkerCount");
	}

	private static void awaitAlerts(String... names) {
		await().atMost(Duration.ofMinutes(2))
			.ignoreExceptions()
			.untilAsserted(() -> assertThat(get("127.0.0.1:" + ALERTS_PORT, "/api/v2/alerts").valueStream()
				.map((alert) -> alert.at("/labels/alertname").asString())).contains(names));
	}

	@Test
	void quantileOfTheGuideHasNothingToWorkOn() {
		awaitResult("rpcnet:latency_seconds:p99");
		assertThat(query("histogram_quantile(0.99, rpc_latency_seconds)")).isEmpty();
	}

	private static void awaitResult(String query) {
		await().atMost(TIMEOUT).untilAsserted(() -> assertThat(query(query)).as(query).isNotEmpty());
	}

	private static List<JsonNode> query(String expression) {
		JsonNode answer = get("/api/v1/query?query=" + URLEncoder.encode(expression, StandardCharsets.UTF_8));
		assertThat(answer.get("status").asString()).as("%s: %s", expression, answer).isEqualTo("success");
		return answer.at("/data/result").valueStream().toList();
	}

	private static double value(JsonNode result) {
		return Double.parseDouble(result.at("/value/1").asString());
	}

	private static JsonNode get(String path) {
		return get(address(), path);
	}

	private static JsonNode get(String address, String path) {
		URI uri = URI.create("http://" + address + path);
		try {
			return new JsonMapper().readTree(HttpClient.newHttpClient()
				.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString())
				.body());
		}
		catch (IOException | InterruptedException ex) {
			throw new IllegalStateException("No answer from " + uri, ex);
		}
	}

	private static String address() {
		Pattern listening = Pattern.compile("msg=\"Listening on\" address=(\\S+)");
		return await().atMost(TIMEOUT)
			.until(() -> listening.matcher(Files.readString(log()))
				.results()
				.map((found) -> found.group(1))
				.findFirst(), Optional::isPresent)
			.orElseThrow();
	}

	private static String promtool(String... arguments) throws Exception {
		List<String> command = new ArrayList<>(List.of("promtool"));
		command.addAll(List.of(arguments));
		Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
		String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		assertThat(process.waitFor()).as(output).isZero();
		return output;
	}

	private static Stream<String> values(String file, String key) throws IOException {
		EnumerablePropertySource<?> yaml = (EnumerablePropertySource<?>) new YamlPropertySourceLoader()
			.load(file, new FileSystemResource(CONFIGURATION.resolve(file)))
			.get(0);
		return Stream.of(yaml.getPropertyNames())
			.filter((name) -> name.endsWith("." + key))
			.map((name) -> String.valueOf(yaml.getProperty(name)));
	}

}
