package io.rpcnet.deploy;

import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;
import reactor.core.publisher.Flux;
import tools.jackson.databind.json.JsonMapper;

import io.rpcnet.deploy.Script.Result;
import io.rpcnet.deploy.SteadyCalls.Analyzer;
import io.rpcnet.deploy.SteadyCalls.WordCount;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Runs today's samples in one cluster with those of an earlier commit, while a client
 * outside the cluster calls them 200 times a second. Needs {@code git}:
 * {@code ./mvnw -Preleased verify}.
 */
@Tag("released")
class ReleasedVersionsIT {

	private static final Duration TIMEOUT = Duration.ofMinutes(2);

	private static final Path TODAY = Path.of("../..");

	private static final byte[] PIECE = "word ".repeat(50_000).getBytes();

	private static final List<UpdatedNode> workers = new ArrayList<>();

	private static final List<UpdatedNode> directors = new ArrayList<>();

	@TempDir
	private static Path directory;

	private static Path released;

	private static SteadyCalls calls;

	@BeforeAll
	static void start() throws Exception {
		released = ReleasedSamples.build();
		for (int i = 1; i <= 3; i++) {
			workers.add(new UpdatedNode("worker-" + i, directory));
		}
		for (int i = 1; i <= 2; i++) {
			directors.add(new UpdatedNode("director-" + i, directory));
		}
		for (UpdatedNode node : nodes()) {
			node.update(released, "released", seeds());
		}
		awaitCallsBetweenAll();
		calls = new SteadyCalls(directory, through(directors));
		calls.awaitAnswers();
	}

	@AfterAll
	static void stop() {
		calls.close();
		nodes().forEach(UpdatedNode::close);
	}

	@Test
	void noCallFailsWhileNodesAreReplacedOneByOneAndBack() throws Exception {
		List<UpdatedNode> order = nodes();
		replace(order, TODAY, "today");
		assertThatReleasedClientGetsAnswers();
		Collections.reverse(order);
		replace(order, released, "released");
		// Not the order of the guide, but one that users choose, too
		replace(order, TODAY, "today");
	}

	private static void replace(List<UpdatedNode> order, Path project, String version) throws Exception {
		for (UpdatedNode node : order) {
			node.update(project, version, seeds());
			awaitCallsBetweenAll();
			assertThat(calls.failures()).as("%s is replaced: %s", node.label(), version).isEmpty();
		}
	}

	private static void awaitCallsBetweenAll() {
		List<String> all = nodes().stream().map((node) -> node.label() + " " + node.version() + " UP").toList();
		for (UpdatedNode node : nodes()) {
			await().atMost(TIMEOUT)
				.ignoreExceptions()
				.untilAsserted(() -> assertThat(members(node)).containsExactlyInAnyOrderElementsOf(all));
		}
		directors.forEach(ReleasedVersionsIT::awaitCallsToAllWorkers);
	}

	private static List<String> members(UpdatedNode node) throws Exception {
		try (InputStream cluster = URI.create(node.actuator() + "/rpcnet/cluster").toURL().openStream()) {
			return new JsonMapper().readTree(cluster)
				.get("members")
				.valueStream()
				.map((member) -> Stream.of("label", "applicationVersion", "state")
					.map((name) -> member.get(name).asString())
					.collect(Collectors.joining(" ")))
				.toList();
		}
	}

	// A director forwards the calls of others, and makes its own for a document
	private static void awaitCallsToAllWorkers(UpdatedNode director) {
		try (ConfigurableApplicationContext client = SteadyCalls.client(directory, through(List.of(director)))) {
			Set<String> answered = new HashSet<>();
			await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(10)).until(() -> {
				answered.add(client.getBean(WordCount.class).count("tea".getBytes()).block().get("worker").asString());
				return answered.size() == workers.size();
			});
			await().atMost(TIMEOUT)
				.pollInterval(Duration.ofMillis(10))
				.until(() -> client.getBean(Analyzer.class)
					.analyze(Flux.just(PIECE).repeat(20))
					.blockLast()
					.get("workers")
					.valueStream()
					.allMatch((share) -> share.get("chunks").asInt() > 0));
		}
	}

	// Clients are upgraded after all nodes
	private static void assertThatReleasedClientGetsAnswers() throws Exception {
		List<String> command = new ArrayList<>(
				List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-jar",
						SampleJars.in(released, "director").toString(), "--spring.profiles.active=dev,client",
						"--workers=" + workers.size(), "--json", "../../LICENSE"));
		command.addAll(through(directors));
		ProcessBuilder builder = new ProcessBuilder(command);
		builder.environment().putAll(KeptCluster.environment(directory));
		Result result = Script.result(builder.start());
		assertThat(result.out()).as(result.toString()).contains("\"distinct\":");
	}

	private static List<String> through(List<UpdatedNode> directors) {
		return List.of("--rpcnet.cluster.enabled=false", "--rpcnet.client.directors="
				+ directors.stream().map(UpdatedNode::rpc).collect(Collectors.joining(",")));
	}

	private static String seeds() {
		return directors.stream().map(UpdatedNode::gossip).collect(Collectors.joining(","));
	}

	private static List<UpdatedNode> nodes() {
		return Stream.of(workers, directors).flatMap(List::stream).collect(Collectors.toCollection(ArrayList::new));
	}

}
