package io.rpcnet.benchmarks.large;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAccumulator;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.benchmarks.harness.ListedMembers;
import io.rpcnet.benchmarks.harness.Pipe;
import io.rpcnet.client.RpcClientFactory;
import io.rpcnet.transport.RpcServer;

/**
 * A worker, a director or a caller, as its properties say.
 *
 * @since 0.1.0
 */
public final class EchoProcess {

	static final String CONTRACT = "benchmarks.Texts";

	private static final String TEXT = "x".repeat(1 << 20);

	/** An HTTP caller waits up to this time after a rejection, as a typed client does. */
	private static final long RETRY_MILLIS = 500;

	private static final AtomicLong executed = new AtomicLong();

	private EchoProcess() {
	}

	/**
	 * Start, and answer the commands of {@link LargeCalls}.
	 * @param arguments the properties
	 * @throws IOException if the commands cannot be read
	 */
	public static void main(String[] arguments) throws IOException {
		try (ConfigurableApplicationContext context = SpringApplication.run(Application.class, arguments)) {
			Pipe.serve((command) -> switch (command.get(0)) {
				case "port" -> context.getBean(RpcServer.class).address().getPort();
				case "web-port" -> context.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
				case "executed" -> executed.getAndSet(0);
				default -> load(call(context), Integer.parseInt(command.get(1)),
						Duration.ofSeconds(Long.parseLong(command.get(2))));
			});
		}
	}

	private static Callable<String> call(ConfigurableApplicationContext context) {
		String url = context.getEnvironment().getProperty("benchmarks.url");
		if (url == null) {
			Texts texts = context.getBean(RpcClientFactory.class).create(Texts.class);
			return () -> texts.echo(TEXT);
		}
		HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
		HttpRequest request = HttpRequest.newBuilder(URI.create(url))
			.header("Content-Type", "application/json")
			.POST(BodyPublishers.ofByteArray(("{\"text\":\"" + TEXT + "\"}").getBytes(StandardCharsets.US_ASCII)))
			.build();
		return () -> post(client, request);
	}

	// These two statuses mean that the call may be sent again
	private static String post(HttpClient client, HttpRequest request) throws Exception {
		int status = client.send(request, BodyHandlers.discarding()).statusCode();
		while (status == 429 || status == 503) {
			Thread.sleep(ThreadLocalRandom.current().nextLong(RETRY_MILLIS));
			status = client.send(request, BodyHandlers.discarding()).statusCode();
		}
		if (status != 200) {
			throw new IOException("HTTP status " + status);
		}
		return "";
	}

	private static Result load(Callable<String> call, int callers, Duration duration) throws InterruptedException {
		AtomicLong succeeded = new AtomicLong();
		LongAccumulator slowest = new LongAccumulator(Math::max, 0);
		Queue<String> failures = new ConcurrentLinkedQueue<>();
		long start = System.nanoTime();
		Callable<Boolean> caller = () -> {
			for (long begun = start; begun - start < duration.toNanos(); begun = System.nanoTime()) {
				try {
					call.call();
					succeeded.incrementAndGet();
				}
				catch (Exception ex) {
					failures.add(ex.toString());
				}
				slowest.accumulate(System.nanoTime() - begun);
			}
			return true;
		};
		ExecutorService threads = Executors.newFixedThreadPool(callers);
		threads.invokeAll(Collections.nCopies(callers, caller));
		threads.shutdown();
		return new Result(succeeded.get(), (System.nanoTime() - start) / 1e9,
				TimeUnit.NANOSECONDS.toMillis(slowest.get()), failures.size(), failures.peek());
	}

	record Result(long succeeded, double seconds, long slowestMillis, int failed, @Nullable String firstFailure) {

		double perSecond() {
			return this.succeeded / this.seconds;
		}

		Result plus(Result other) {
			return new Result(this.succeeded + other.succeeded, this.seconds + other.seconds,
					Math.max(this.slowestMillis, other.slowestMillis), this.failed + other.failed,
					(this.firstFailure != null) ? this.firstFailure : other.firstFailure);
		}

	}

	@RpcContract(name = CONTRACT)
	interface Texts {

		String echo(String text);

	}

	@RpcService
	@ConditionalOnProperty("benchmarks.worker")
	static class TextService implements Texts {

		@Override
		public String echo(String text) {
			executed.incrementAndGet();
			return text;
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(TextService.class)
	static class Application {

		@Bean
		@ConditionalOnProperty("benchmarks.member")
		ListedMembers member(@Value("${benchmarks.member}") String address) {
			return ListedMembers.of(CONTRACT, address);
		}

	}

}
