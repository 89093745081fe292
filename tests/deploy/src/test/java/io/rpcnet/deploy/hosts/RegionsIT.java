package io.rpcnet.deploy.hosts;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.deploy.support.CountingClient;
import io.rpcnet.deploy.support.Script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Takes the workers of a region away, then its link to the other one, while a client
 * calls 100 times a second. The regions are on hosts of their own, and only their
 * directors reach each other. Needs root, {@code iproute2} and {@code iptables}:
 * {@code ./mvnw -Phosts verify}. Writes latencies to {@code target/regions.txt}.
 */
@Tag("hosts")
class RegionsIT {

	private static final List<String> EAST = List.of("director-1", "worker-1", "worker-2");

	private static final List<String> WEST = List.of("director-west", "worker-west");

	private static final Duration TIMEOUT = Duration.ofMinutes(2);

	private static final Duration WITHOUT_LINK = Duration.ofSeconds(30);

	private static final byte[] TEXT = "word ".repeat(100).getBytes(StandardCharsets.UTF_8);

	private final Queue<Answer> answers = new ConcurrentLinkedQueue<>();

	private final Queue<RpcException> failures = new ConcurrentLinkedQueue<>();

	@TempDir
	private Path directory;

	private SampleHosts hosts;

	private ConfigurableApplicationContext client;

	private Disposable calls;

	@BeforeEach
	void start() throws Exception {
		this.hosts = new SampleHosts(this.directory, Stream.concat(EAST.stream(), WEST.stream()).toList());
		Hosts network = this.hosts.network();
		for (String worker : List.of("worker-1", "worker-2", "worker-west")) {
			for (String other : EAST.contains(worker) ? WEST : EAST) {
				network.block(worker, other);
			}
		}
		this.hosts.start("director-1",
				Map.of("RPCNET_DIRECTOR_OVERFLOW", "text.WordCount", "RPCNET_DIRECTOR_REGIONS_0_NAME", "west",
						"RPCNET_DIRECTOR_REGIONS_0_DIRECTORS", network.address("director-west") + ":8080"));
		this.hosts.start("worker-1", Map.of());
		this.hosts.start("worker-2", Map.of());
		Map<String, String> west = Map.of("RPCNET_CLUSTER_NAMESPACE", "west", "RPCNET_CLUSTER_SEEDS",
				network.address("director-west") + ":7946");
		this.hosts.start("director-west", west);
		this.hosts.start("worker-west", west);
		this.hosts.awaitHealthy("director-1", 2, TIMEOUT);
		this.hosts.awaitHealthy("director-west", 1, TIMEOUT);
		this.client = new SpringApplicationBuilder(CountingClient.class).web(WebApplicationType.NONE)
			.run("--rpcnet.dev.enabled=true", "--rpcnet.dev.directory=" + this.directory.resolve("dev"),
					"--rpcnet.client.directors=" + network.address("director-1") + ":8080");
		CountingClient.WordCount words = this.client.getBean(CountingClient.WordCount.class);
		this.calls = Flux.interval(Duration.ofMillis(10)).onBackpressureBuffer().flatMap((number) -> {
			long begun = System.nanoTime();
			return words.count(TEXT)
				.doOnNext((counts) -> this.answers
					.add(new Answer(String.valueOf(counts.get("worker")), System.nanoTime() - begun)))
				.doOnError(RpcException.class, this.failures::add)
				.onErrorComplete();
		}, Integer.MAX_VALUE).subscribe();
	}

	@AfterEach
	void stop() throws Exception {
		if (this.client != null) {
			this.calls.dispose();
			this.client.close();
		}
		if (this.hosts != null) {
			this.hosts.stop();
		}
	}

	private void awaitAnswerOf(String worker) {
		this.answers.clear();
		await().atMost(TIMEOUT).until(() -> this.answers.stream().anyMatch((answer) -> answer.worker().equals(worker)));
	}

	private long millisOfMost(Duration time) {
		this.answers.clear();
		long end = System.nanoTime() + time.toNanos();
		await().atMost(TIMEOUT).until(() -> System.nanoTime() - end > 0);
		long[] sorted = this.answers.stream().mapToLong(Answer::nanos).sorted().toArray();
		return Duration.ofNanos(sorted[sorted.length * 99 / 100]).toMillis();
	}

	@Test
	void noIdempotentCallFailsWhileWorkersAndLinkGo() throws Exception {
		Hosts network = this.hosts.network();
		awaitAnswerOf("worker-1");
		String before = "P99 of calls in the own region: %d ms with the link".formatted(millisOfMost(WITHOUT_LINK));
		network.block("director-1", "director-west");
		network.block("director-west", "director-1");
		Files.writeString(Path.of("target/regions.txt"),
				before + ", %d ms without%n".formatted(millisOfMost(WITHOUT_LINK)));
		assertThat(this.answers).noneMatch((answer) -> answer.worker().equals("worker-west"));
		network.mend("director-1");
		network.mend("director-west");
		await().atMost(TIMEOUT)
			.until(() -> this.hosts.run("curl -s http://director-1:9090/actuator/rpcnet/workers")
				.out()
				.contains("{\"name\":\"west\",\"connected\":true"));
		network.signal("worker-1", "TERM");
		awaitAnswerOf("worker-2");
		network.signal("worker-2", "KILL");
		awaitAnswerOf("worker-west");
		assertThat(this.hosts.run("health-check --endpoint=ready").status()).isZero();
		assertThat(Files.readString(this.directory.resolve("director-1.log")))
			.contains("No worker in this region accepts calls to 'text.WordCount'");
		await().atMost(TIMEOUT)
			.untilAsserted(() -> assertThat(this.hosts.run(Script.ofGuide("runbooks.sh", "region"))).satisfies(
					(result) -> assertThat(result.err()).contains("worker-2 (", "failed at"),
					(result) -> assertThat(result.out()).contains("{\"name\":\"west\",\"connected\":true")));
		this.hosts.start("worker-1", Map.of());
		awaitAnswerOf("worker-1");
		assertThat(this.failures).isEmpty();
		network.signal("worker-1", "KILL");
		network.signal("worker-west", "KILL");
		// Calls that were being executed may be aborted first
		await().atMost(TIMEOUT)
			.until(() -> this.failures.stream()
				.anyMatch((failure) -> failure.status() == RpcStatus.UNAVAILABLE
						&& String.valueOf(failure.getMessage()).contains("The region 'west' has no worker")));
	}

	/**
	 * An answer to a call.
	 *
	 * @param worker the label of the node that gave it
	 * @param nanos how long the call took
	 */
	private record Answer(String worker, long nanos) {

	}

}
