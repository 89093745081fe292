package io.rpcnet.deploy.hosts;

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
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.rpcnet.deploy.support.AnalyzingClient;
import io.rpcnet.deploy.support.Programs;
import io.rpcnet.deploy.support.SampleJars;
import io.rpcnet.deploy.support.Script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Runs the samples on hosts of their own, with our configuration of the balancer and of
 * Prometheus, and breaks the network between them. Needs root, {@code iproute2},
 * {@code iptables}, {@code haproxy} and {@code prometheus}:
 * {@code ./mvnw -Phosts verify}.
 */
@Tag("hosts")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SeparateHostsIT {

	private static final Path DEPLOY = Path.of("../../deploy").toAbsolutePath().normalize();

	private static final List<String> NODES = List.of("director-1", "director-2", "worker-1", "worker-2");

	private static final String BALANCER = "balancer";

	private static final String MONITORING = "monitoring";

	private static final int RPC = 8080;

	private static final int MANAGEMENT = 9090;

	private static final Duration TIMEOUT = Duration.ofMinutes(2);

	// The alert looks at five minutes, in which the worker had many fast calls at first
	private static final Duration SLOW_TIMEOUT = Duration.ofMinutes(6);

	@TempDir
	private static Path directory;

	private static Hosts hosts;

	private static ConfigurableApplicationContext client;

	private static Disposable load;

	@BeforeAll
	static void start() throws Exception {
		Programs.require("haproxy", "prometheus");
		// These have hosts, too, as the machine of the test may run such services itself
		hosts = new Hosts(Stream.concat(NODES.stream(), Stream.of(BALANCER, MONITORING)).toList());
		for (String node : NODES) {
			hosts.start(node, environment(node), log(node), java(node.replaceFirst("-\\d", "")));
		}
		NODES.forEach((node) -> await().atMost(TIMEOUT).until(() -> readiness(node) == 200));
		balancer();
		client = new SpringApplicationBuilder(AnalyzingClient.class).web(WebApplicationType.NONE)
			.run("--spring.profiles.active=dev", "--rpcnet.dev.enabled=true",
					"--rpcnet.dev.directory=" + directory.resolve("dev"), "--rpcnet.node.role=client",
					"--rpcnet.cluster.address=" + hosts.own(), "--rpcnet.cluster.port=0",
					"--rpcnet.cluster.seeds=" + hosts.address("director-1") + ":7946");
		AtomicInteger answers = new AtomicInteger();
		byte[] document = "some words of a document, ".repeat(4000).getBytes(StandardCharsets.UTF_8);
		load = Flux.interval(Duration.ofMillis(100))
			.onBackpressureDrop()
			.flatMap((tick) -> client.getBean(AnalyzingClient.Analyzer.class)
				.analyze(Flux.just(document))
				.then()
				.doOnSuccess((done) -> answers.incrementAndGet())
				.onErrorComplete(), 8)
			.subscribe();
		// Until then, calls take longer than later
		await().atMost(TIMEOUT).until(() -> answers.get() > 300);
		prometheus();
		await().atMost(TIMEOUT).ignoreExceptions().until(() -> query("up == 1").size() == NODES.size() + 1);
	}

	private static Map<String, String> environment(String node) {
		String address = hosts.address(node);
		return Map.ofEntries(Map.entry("SPRING_PROFILES_ACTIVE", "dev"), Map.entry("RPCNET_NODE_LABEL", node),
				Map.entry("RPCNET_DEV_DIRECTORY", directory.resolve("dev").toString()),
				Map.entry("RPCNET_SERVER_ADDRESS", address), Map.entry("RPCNET_CLUSTER_ADDRESS", address),
				Map.entry("SERVER_ADDRESS", address),
				Map.entry("RPCNET_CLUSTER_SEEDS", hosts.address("director-1") + ":7946"));
	}

	private static List<String> java(String sample) throws IOException {
		return List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx256m",
				"-XX:TieredStopAtLevel=1", "-jar", SampleJars.of(sample).toString());
	}

	private static Path log(String name) {
		return directory.resolve(name + ".log");
	}

	private static void balancer() throws IOException {
		String configuration = Files.readString(DEPLOY.resolve("balancer/haproxy.cfg"))
			.replaceAll("(?m)^\\s*server director-3.*$", "")
			.replace("director-1:8080", hosts.address("director-1") + ":8080")
			.replace("director-2:8080", hosts.address("director-2") + ":8080");
		run(BALANCER, "sh", "-c", "PATH=$PATH:/usr/sbin exec haproxy -db -f \"$1\"", "sh",
				Files.writeString(directory.resolve("haproxy.cfg"), configuration).toString());
	}

	private static void prometheus() throws IOException {
		Files.copy(DEPLOY.resolve("prometheus/rules.yml"), directory.resolve("rules.yml"));
		// Unchanged, except for shorter delays
		Files.writeString(directory.resolve("alerts.yml"),
				Files.readString(DEPLOY.resolve("prometheus/alerts.yml"))
					.replaceAll("(?m)^( *)for: \\w+$", "$1for: 1s")
					.replace("interval: 30s", "interval: 1s"));
		String configuration = Files.readString(DEPLOY.resolve("prometheus/prometheus.yml"))
			.replaceFirst("\\['director-1.*]", targets("director"))
			.replaceFirst("\\['worker-1.*]", targets("worker"))
			.replace("balancer:8405", hosts.address(BALANCER) + ":8405")
			.replaceAll("interval: 15s", "interval: 1s");
		run(MONITORING, "prometheus",
				"--config.file=" + Files.writeString(directory.resolve("prometheus.yml"), configuration),
				"--storage.tsdb.path=" + directory.resolve("data"));
	}

	private static String targets(String role) {
		return "['%s:9090', '%s:9090']".formatted(hosts.address(role + "-1"), hosts.address(role + "-2"));
	}

	private static void run(String host, String... command) throws IOException {
		hosts.start(host, Map.of(), log(host), List.of(command));
	}

	@AfterAll
	static void stop() throws Exception {
		if (client != null) {
			load.dispose();
			client.close();
		}
		if (hosts != null) {
			hosts.stop();
		}
	}

	private static int readiness(String node) {
		try {
			return HttpClient.newHttpClient()
				.send(request(hosts.address(node), "/actuator/health/readiness"), BodyHandlers.discarding())
				.statusCode();
		}
		catch (IOException | InterruptedException ex) {
			return 0;
		}
	}

	private static HttpRequest request(String host, String path) {
		return HttpRequest.newBuilder(URI.create("http://" + host + ":9090" + path))
			.timeout(Duration.ofSeconds(5))
			.build();
	}

	private static List<String> alerts(String name) throws Exception {
		return query("ALERTS{alertstate='firing', alertname='%s'}".formatted(name));
	}

	/** The labels of what is highest in a panel of the dashboard. */
	private static List<String> highest(String panel) throws Exception {
		String expression = new JsonMapper().readTree(Files.readString(DEPLOY.resolve("grafana/rpcnet.json")))
			.get("panels")
			.valueStream()
			.filter((candidate) -> candidate.get("title").asString().equals(panel))
			.findFirst()
			.orElseThrow()
			.at("/targets/0/expr")
			.asString();
		return query("topk(1, %s)"
			.formatted(expression.replace("$__rate_interval", "1m").replaceAll("\\$(job|instance)", ".*")));
	}

	/** The labels of each result. */
	private static List<String> query(String expression) throws Exception {
		String path = "/api/v1/query?query=" + URLEncoder.encode(expression, StandardCharsets.UTF_8);
		JsonNode answer = new JsonMapper().readTree(HttpClient.newHttpClient()
			.send(request(hosts.address(MONITORING), path), BodyHandlers.ofString())
			.body());
		assertThat(answer.get("status").asString()).as("%s: %s", expression, answer).isEqualTo("success");
		return answer.at("/data/result").valueStream().map((result) -> result.get("metric").toString()).toList();
	}

	// First, because alerts remember for minutes how long calls took
	// while the network failed
	@Test
	@Order(1)
	void workerThatStandsStillMostOfTheTimeIsNamed() throws Exception {
		assertThat(alerts("CalledNodeSlow")).isEmpty();
		AtomicBoolean over = new AtomicBoolean();
		Thread stopping = new Thread(() -> {
			while (!over.get()) {
				pause("worker-2");
			}
		});
		stopping.start();
		try {
			await().atMost(SLOW_TIMEOUT).untilAsserted(() -> assertThat(alerts("CalledNodeSlow")).isNotEmpty());
			assertThat(alerts("CalledNodeSlow")).singleElement().asString().contains("worker-2");
			assertThat(List.of("Called nodes, P99", "Called nodes, mean"))
				.allSatisfy((panel) -> assertThat(highest(panel)).singleElement().asString().contains("worker-2"));
		}
		finally {
			over.set(true);
			stopping.join();
		}
	}

	@Test
	@Order(2)
	void directorWithoutAWayToWorkersIsNotReady() throws Exception {
		hosts.cut("director-1", RPC);
		try {
			// 20 s of silence at most and 3 s of damping, and a machine that does more
			// than this
			await().atMost(Duration.ofSeconds(40)).until(() -> readiness("director-1") == 503);
			assertThat(readiness("director-2")).isEqualTo(200);
			await().atMost(TIMEOUT)
				.until(() -> Files.readString(log(BALANCER)).contains("Server directors/director-1 is DOWN"));
			await().atMost(TIMEOUT)
				.untilAsserted(() -> assertThat(alerts("WorkerUnreachable")).anyMatch(
						(labels) -> labels.contains("director-1") || labels.contains(hosts.address("director-1"))));
		}
		finally {
			hosts.mend("director-1");
		}
		await().atMost(TIMEOUT).until(() -> readiness("director-1") == 200);
	}

	@Test
	@Order(3)
	void balancerThatReachesNoDirectorIsNamed() throws Exception {
		assertThat(alerts("BalancerWithoutDirectors")).isEmpty();
		hosts.cut(BALANCER, MANAGEMENT);
		try {
			await().atMost(TIMEOUT)
				.untilAsserted(() -> assertThat(alerts("BalancerWithoutDirectors")).singleElement()
					.asString()
					.contains(hosts.address(BALANCER)));
			assertThat(runbook()).contains("server=\"director-1\",state=\"DOWN\"");
		}
		finally {
			hosts.mend(BALANCER);
		}
		await().atMost(TIMEOUT).until(() -> alerts("BalancerWithoutDirectors").isEmpty());
		// The alert ends with the first director that is back, which may be the other one
		await().atMost(TIMEOUT)
			.untilAsserted(() -> assertThat(runbook()).contains("server=\"director-1\",state=\"UP\""));
	}

	private static String runbook() throws Exception {
		return Script
			.run("/bin/sh", "-c", Script.ofGuide("runbooks.sh", "balancer").replace(BALANCER, hosts.address(BALANCER)))
			.out();
	}

	private static void pause(String node) {
		try {
			hosts.signal(node, "STOP");
			Thread.sleep(1200);
			hosts.signal(node, "CONT");
			Thread.sleep(150);
		}
		catch (Exception ex) {
			throw new IllegalStateException(ex);
		}
	}

}
