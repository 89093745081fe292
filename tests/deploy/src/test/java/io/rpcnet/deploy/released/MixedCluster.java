package io.rpcnet.deploy.released;

import java.io.IOException;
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

import org.springframework.context.ConfigurableApplicationContext;
import reactor.core.publisher.Flux;
import tools.jackson.databind.json.JsonMapper;

import io.rpcnet.deploy.support.KeptCluster;
import io.rpcnet.deploy.support.SampleJars;
import io.rpcnet.deploy.support.Script;
import io.rpcnet.deploy.support.Script.Result;
import io.rpcnet.deploy.support.SteadyCalls;
import io.rpcnet.deploy.support.SteadyCalls.Analyzer;
import io.rpcnet.deploy.support.SteadyCalls.WordCount;
import io.rpcnet.deploy.support.UpdatedNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Three workers and two directors that are replaced one by one with those of another
 * build, while a client outside the cluster calls them up to 200 times a second.
 */
final class MixedCluster implements AutoCloseable {

	private static final Duration TIMEOUT = Duration.ofMinutes(2);

	/** All nodes start at once, which is slow on a busy machine. */
	private static final Duration STARTUP = Duration.ofMinutes(5);

	private static final byte[] PIECE = "word ".repeat(50_000).getBytes();

	private final List<UpdatedNode> workers = new ArrayList<>();

	private final List<UpdatedNode> directors = new ArrayList<>();

	private final Path directory;

	private SteadyCalls calls;

	MixedCluster(Path directory) throws IOException {
		this.directory = directory;
		for (int i = 1; i <= 3; i++) {
			this.workers.add(new UpdatedNode("worker-" + i, directory));
		}
		for (int i = 1; i <= 2; i++) {
			this.directors.add(new UpdatedNode("director-" + i, directory));
		}
	}

	/**
	 * Start all nodes, and then the calls.
	 */
	void start(Build build) throws Exception {
		for (UpdatedNode node : nodes()) {
			node.update(build.project(), build.version(), seeds());
		}
		awaitCallsBetweenAll();
		this.calls = new SteadyCalls(this.directory, through(this.directors));
		this.calls.awaitAnswers();
	}

	/**
	 * Replace the workers and then the directors, and assert that no call fails.
	 */
	void replaceWorkersFirst(Build build) throws Exception {
		replace(nodes(), build);
	}

	/**
	 * Replace the directors and then the workers, and assert that no call fails.
	 */
	void replaceDirectorsFirst(Build build) throws Exception {
		List<UpdatedNode> order = nodes();
		Collections.reverse(order);
		replace(order, build);
	}

	private void replace(List<UpdatedNode> order, Build build) throws Exception {
		for (UpdatedNode node : order) {
			long answers = this.calls.answers();
			node.update(build.project(), build.version(), seeds());
			awaitCallsBetweenAll();
			assertThat(this.calls.failures()).as("%s is replaced: %s", node.label(), build.version()).isEmpty();
			assertThat(this.calls.answers()).isGreaterThan(answers);
		}
	}

	private void awaitCallsBetweenAll() {
		List<String> all = nodes().stream().map((node) -> node.label() + " " + node.version() + " UP").toList();
		for (UpdatedNode node : nodes()) {
			await().atMost(STARTUP)
				.ignoreExceptions()
				.untilAsserted(() -> assertThat(members(node)).containsExactlyInAnyOrderElementsOf(all));
		}
		this.directors.forEach(this::awaitCallsToAllWorkers);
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
	private void awaitCallsToAllWorkers(UpdatedNode director) {
		try (ConfigurableApplicationContext client = SteadyCalls.client(this.directory, through(List.of(director)))) {
			Set<String> answered = new HashSet<>();
			await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(10)).until(() -> {
				answered.add(client.getBean(WordCount.class).count("tea".getBytes()).block().get("worker").asString());
				return answered.size() == this.workers.size();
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

	/**
	 * Assert that the sample client of a build can call the cluster.
	 */
	void assertThatClientGetsAnswers(Build build) throws Exception {
		List<String> command = new ArrayList<>(
				List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-jar",
						SampleJars.in(build.project(), "director").toString(), "--spring.profiles.active=dev,client",
						"--workers=" + this.workers.size(), "--json", "../../LICENSE"));
		command.addAll(through(this.directors));
		ProcessBuilder builder = new ProcessBuilder(command);
		builder.environment().putAll(KeptCluster.environment(this.directory));
		Result result = Script.result(builder.start());
		assertThat(result.out()).as(result.toString()).contains("\"distinct\":");
	}

	// A starting director holds calls until it is connected to a worker, which is slow on
	// a busy machine
	private static List<String> through(List<UpdatedNode> directors) {
		return List.of("--rpcnet.cluster.enabled=false", "--rpcnet.client.timeout=30s", "--rpcnet.client.directors="
				+ directors.stream().map(UpdatedNode::rpc).collect(Collectors.joining(",")));
	}

	private String seeds() {
		return this.directors.stream().map(UpdatedNode::gossip).collect(Collectors.joining(","));
	}

	private List<UpdatedNode> nodes() {
		return Stream.of(this.workers, this.directors)
			.flatMap(List::stream)
			.collect(Collectors.toCollection(ArrayList::new));
	}

	@Override
	public void close() {
		if (this.calls != null) {
			this.calls.close();
		}
		nodes().forEach(UpdatedNode::close);
	}

	/**
	 * A build of the samples.
	 *
	 * @param project the directory in which they were built
	 * @param version the application version that its nodes report
	 */
	record Build(Path project, String version) {
	}

}
