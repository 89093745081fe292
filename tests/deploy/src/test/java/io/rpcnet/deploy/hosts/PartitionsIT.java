package io.rpcnet.deploy.hosts;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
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
import io.rpcnet.deploy.support.CountingClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Cuts a cluster in two by dropping all packets between the halves, and mends it. The
 * seed has ended before. Writes what it takes to {@code target/partitions.txt}. Needs
 * root, {@code iproute2} and {@code iptables}: {@code ./mvnw -Phosts verify}. Set
 * {@code -Dpartitions.times=10} to repeat it, and {@code -Dpartitions.seconds=600} for a
 * longer cut.
 */
@Tag("hosts")
class PartitionsIT {

	private static final List<String> MAJORITY = List.of("director-1", "director-2", "worker-1", "worker-2");

	private static final List<String> MINORITY = List.of("director-3", "worker-3", "worker-4");

	private static final String SEED = "worker-seed";

	private static final Path FIGURES = Path.of("target/partitions.txt");

	private static final Duration TIMEOUT = Duration.ofMinutes(2);

	private static final int TIMES = Integer.getInteger("partitions.times", 2);

	private static final Duration CUT = Duration.ofSeconds(Integer.getInteger("partitions.seconds", 20));

	private final HttpClient http = HttpClient.newHttpClient();

	private final List<AutoCloseable> callers = new ArrayList<>();

	private final Queue<RpcException> failures = new ConcurrentLinkedQueue<>();

	@TempDir
	private Path directory;

	private SampleHosts hosts;

	@BeforeEach
	void start() throws Exception {
		this.hosts = new SampleHosts(this.directory, Stream.concat(nodes(), Stream.of(SEED)).toList());
		Map<String, String> settings = Map.of("RPCNET_CLUSTER_SEEDS", this.hosts.network().address(SEED) + ":7946",
				"RPCNET_CLUSTER_EXPECTED_SIZE", "3");
		this.hosts.start(SEED, settings);
		for (String node : nodes().toList()) {
			this.hosts.start(node, settings);
		}
		// Eight JVMs start at once
		await().atMost(Duration.ofMinutes(5)).until(() -> nodes().allMatch((node) -> members(node) == 8));
		this.hosts.network().signal(SEED, "TERM");
		awaitOneView();
	}

	private static Stream<String> nodes() {
		return Stream.concat(MAJORITY.stream(), MINORITY.stream());
	}

	@AfterEach
	void stop() throws Exception {
		for (AutoCloseable caller : this.callers) {
			caller.close();
		}
		if (this.hosts != null) {
			this.hosts.stop();
		}
	}

	@Test
	void minorityKnowsThatItIsCutOffAndTheHalvesMeetAgain() throws Exception {
		AtomicLong answersOfMajority = call("director-1");
		AtomicLong answersOfMinority = call("director-3");
		for (int time = 0; time < TIMES; time++) {
			long cut = System.nanoTime();
			cut();
			await().atMost(TIMEOUT)
				.until(() -> MINORITY.stream().allMatch((node) -> figure(node, "cluster_partitioned") == 1));
			double known = seconds(cut);
			assertThat(MAJORITY).allSatisfy((node) -> assertThat(figure(node, "cluster_partitioned")).isZero());
			answersOfMajority.set(0);
			answersOfMinority.set(0);
			await().atMost(CUT.plus(TIMEOUT))
				.until(() -> System.nanoTime() - cut > CUT.toNanos() && answersOfMajority.get() > 100
						&& answersOfMinority.get() > 100);
			assertThat(MAJORITY).allSatisfy((node) -> assertThat(figure(node, "cluster_partitioned")).isZero());
			long mended = System.nanoTime();
			for (String node : nodes().toList()) {
				this.hosts.network().mend(node);
			}
			awaitOneView();
			Files.writeString(FIGURES,
					"cut for %d s: the minority knew after %.1f s; one view %.1f s after it was mended%n"
						.formatted(CUT.toSeconds(), known, seconds(mended)),
					StandardOpenOption.CREATE, StandardOpenOption.APPEND);
			assertThat(nodes()).allSatisfy((node) -> assertThat(figure(node, "cluster_partitioned")).isZero());
		}
		assertThat(this.failures).isEmpty();
	}

	private static double seconds(long since) {
		return (System.nanoTime() - since) / 1e9;
	}

	private void cut() throws Exception {
		for (String one : MAJORITY) {
			for (String other : MINORITY) {
				this.hosts.network().block(one, other);
				this.hosts.network().block(other, one);
			}
		}
	}

	/**
	 * Call workers through a director, 50 times a second. The caller is no member,
	 * because it would pass on what the halves say.
	 */
	private AtomicLong call(String director) {
		ConfigurableApplicationContext client = new SpringApplicationBuilder(CountingClient.class)
			.web(WebApplicationType.NONE)
			.run("--rpcnet.cluster.enabled=false", "--rpcnet.dev.enabled=true",
					"--rpcnet.dev.directory=" + this.directory.resolve("dev"),
					"--rpcnet.client.directors=" + this.hosts.network().address(director) + ":8080");
		AtomicLong answers = new AtomicLong();
		byte[] text = "some words".getBytes(StandardCharsets.UTF_8);
		CountingClient.WordCount words = client.getBean(CountingClient.WordCount.class);
		Disposable calls = Flux.interval(Duration.ofMillis(20))
			.onBackpressureBuffer()
			.flatMap((tick) -> words.count(text)
				.doOnNext((counts) -> answers.incrementAndGet())
				.doOnError(RpcException.class, this.failures::add)
				.onErrorComplete(), Integer.MAX_VALUE)
			.subscribe();
		this.callers.add(() -> {
			calls.dispose();
			client.close();
		});
		return answers;
	}

	private void awaitOneView() {
		await().atMost(TIMEOUT)
			.pollInterval(Duration.ofMillis(100))
			.until(() -> nodes().allMatch((node) -> members(node) == 7));
	}

	private int members(String node) {
		return figure(node, "cluster_members");
	}

	/** Return the sum of a meter over its tags. */
	private int figure(String node, String meter) {
		HttpRequest request = HttpRequest
			.newBuilder(URI.create("http://" + this.hosts.network().address(node) + ":9090/actuator/prometheus"))
			.timeout(Duration.ofSeconds(5))
			.build();
		try {
			return (int) this.http.send(request, BodyHandlers.ofLines())
				.body()
				.filter((line) -> line.startsWith(meter + "{") || line.startsWith(meter + " "))
				.mapToDouble((line) -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
				.sum();
		}
		catch (IOException ex) {
			return -1;
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
