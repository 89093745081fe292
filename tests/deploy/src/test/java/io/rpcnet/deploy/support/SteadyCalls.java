package io.rpcnet.deploy.support;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongFunction;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import tools.jackson.databind.JsonNode;

import io.rpcnet.RpcContract;
import io.rpcnet.client.ImportRpcClients;

import static org.awaitility.Awaitility.await;

/**
 * A client of the samples that calls workers and directors up to 200 times a second.
 */
public final class SteadyCalls implements AutoCloseable {

	private static final Duration PAUSE = Duration.ofMillis(5);

	private static final Duration WARM_UP = Duration.ofSeconds(5);

	private static final int TO_DIRECTOR = 10;

	/**
	 * Further calls are omitted. Otherwise, a machine that is too busy for the rate would
	 * queue calls until they time out.
	 */
	private static final int MAX_IN_FLIGHT = 200;

	public static final byte[] TEXT = "word ".repeat(500).getBytes();

	private final Queue<String> failures = new ConcurrentLinkedQueue<>();

	private final AtomicLong answers = new AtomicLong();

	private final long warmUpCalls;

	private final ConfigurableApplicationContext context;

	private final Disposable calls;

	/**
	 * Start to call.
	 * @param directory where the nodes have their certificates
	 * @param way the settings by which the client reaches them
	 */
	public SteadyCalls(Path directory, List<String> way) {
		this(client(directory, way), PAUSE, SteadyCalls::samples);
	}

	/**
	 * Start to make other calls.
	 * @param client the application that calls, which is closed with this object
	 * @param pause the time between two calls
	 * @param calls returns a function from a sequence number to the call
	 */
	public SteadyCalls(ConfigurableApplicationContext client, Duration pause,
			Function<BeanFactory, LongFunction<Mono<?>>> calls) {
		this.context = client;
		this.warmUpCalls = WARM_UP.dividedBy(pause);
		LongFunction<Mono<?>> call = calls.apply(client);
		this.calls = Flux.interval(pause)
			.onBackpressureDrop()
			.flatMap((number) -> call.apply(number)
				.doOnNext((answer) -> this.answers.incrementAndGet())
				.onErrorResume((failure) -> {
					this.failures.add(failure.toString());
					return Mono.empty();
				}), MAX_IN_FLIGHT)
			.subscribe();
	}

	public static LongFunction<Mono<?>> samples(BeanFactory client) {
		WordCount words = client.getBean(WordCount.class);
		Analyzer analyzer = client.getBean(Analyzer.class);
		return (number) -> (number % TO_DIRECTOR == 0) ? analyzer.workers() : words.count(TEXT);
	}

	/**
	 * Start a client that has the contracts of this class.
	 */
	public static ConfigurableApplicationContext client(Path directory, List<String> way) {
		List<String> settings = new ArrayList<>(List.of("--spring.main.banner-mode=off", "--rpcnet.node.role=client",
				"--rpcnet.node.label=calls", "--rpcnet.cluster.port=0", "--rpcnet.dev.enabled=true",
				"--rpcnet.dev.directory=" + KeptCluster.certificates(directory)));
		settings.addAll(way);
		return new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
			.run(settings.toArray(String[]::new));
	}

	/**
	 * Wait until calls are answered, and forget all calls until then.
	 */
	public void awaitAnswers() {
		this.answers.set(0);
		await().atMost(Duration.ofMinutes(1)).until(() -> this.answers.get() > this.warmUpCalls);
		this.failures.clear();
		this.answers.set(0);
	}

	public long answers() {
		return this.answers.get();
	}

	public List<String> failures() {
		return List.copyOf(this.failures);
	}

	@Override
	public void close() {
		this.calls.dispose();
		this.context.close();
	}

	@RpcContract(name = "text.WordCount")
	public interface WordCount {

		Mono<JsonNode> count(byte[] chunk);

	}

	@RpcContract(name = "text.Analyzer")
	public interface Analyzer {

		Mono<Object> workers();

		Flux<JsonNode> analyze(Flux<byte[]> document);

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@ImportRpcClients(types = { WordCount.class, Analyzer.class })
	public static class Application {

	}

}
