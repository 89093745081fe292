package io.rpcnet.deploy.kubernetes;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongFunction;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcContract;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.deploy.support.CountingClient;
import io.rpcnet.deploy.support.SteadyCalls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Makes 50 {@link SteadyCalls} a second, by default to the directors' Service. It is a
 * separate process, because only the cluster's network namespace has a route to pods and
 * Services.
 */
public final class ExternalCaller implements AutoCloseable {

	private static final int MORE_CALLS = 100;

	private static final Duration PAUSE = Duration.ofMillis(20);

	private final Process process;

	private final BufferedReader reports;

	private final Path log;

	ExternalCaller(KubernetesCluster cluster, Calls calls) throws Exception {
		this(cluster, calls, "--rpcnet.client.directors=" + KubernetesCluster.DIRECTORS);
	}

	/**
	 * Start the process, and wait until its calls succeed.
	 * @param discovery the property with which the caller finds its servers
	 */
	ExternalCaller(KubernetesCluster cluster, Calls calls, String discovery) throws Exception {
		Path key = cluster.copyOfSecret("caller");
		this.log = key.resolve("caller.log");
		String bundle = "--spring.ssl.bundle.pem.caller.";
		this.process = cluster
			.command(KubernetesCluster.JAVA, "-Xmx256m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp",
					System.getProperty("java.class.path"), ExternalCaller.class.getName(), calls.name(),
					"--rpcnet.node.role=client", discovery, "--rpcnet.client.ssl.bundle=caller",
					bundle + "keystore.certificate=file:" + key.resolve("tls.crt"),
					bundle + "keystore.private-key=file:" + key.resolve("tls.key"),
					bundle + "truststore.certificate=file:" + key.resolve("ca.crt"))
			.redirectError(this.log.toFile())
			.start();
		this.reports = this.process.inputReader();
		read();
	}

	/**
	 * Wait for further responses, and assert that no call has failed since the start.
	 */
	void assertNoCallFailed() throws IOException {
		long before = answers();
		await().atMost(KubernetesCluster.TIMEOUT).until(() -> answers() > before + MORE_CALLS);
	}

	private long answers() throws IOException {
		this.process.outputWriter().newLine();
		this.process.outputWriter().flush();
		String[] report = read().split(" ", 2);
		assertThat(report[1]).as("failures beside %s responses, see %s", report[0], this.log).isEqualTo("0 []");
		return Long.parseLong(report[0]);
	}

	private String read() throws IOException {
		String line = this.reports.readLine();
		assertThat(line).as("The caller has exited: %s", Files.readString(this.log)).isNotNull();
		return line;
	}

	@Override
	public void close() throws IOException {
		this.process.getOutputStream().close();
		this.process.onExit().join();
	}

	/**
	 * Make calls until standard input ends, and print a report for each of its lines.
	 * @param arguments the name of the {@link Calls}, followed by properties
	 */
	public static void main(String[] arguments) throws IOException {
		PrintStream reports = System.out;
		System.setOut(System.err);
		Calls kind = Calls.valueOf(arguments[0]);
		ConfigurableApplicationContext client = new SpringApplicationBuilder(kind.application)
			.web(WebApplicationType.NONE)
			.run(arguments);
		try (SteadyCalls calls = new SteadyCalls(client, PAUSE, kind.call)) {
			calls.awaitAnswers();
			reports.println("ready");
			new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).lines()
				.forEach((request) -> reports.println(report(calls)));
		}
	}

	private static String report(SteadyCalls calls) {
		List<String> failures = calls.failures();
		return "%d %d %s".formatted(calls.answers(), failures.size(), failures.stream().distinct().limit(5).toList())
			.replace('\n', ' ');
	}

	enum Calls {

		/** Calls to workers and directors that are not retried if they may have run. */
		NOT_IDEMPOTENT(SteadyCalls.Application.class, SteadyCalls::samples),

		IDEMPOTENT(CountingClient.class,
				(client) -> (number) -> client.getBean(CountingClient.WordCount.class).count(SteadyCalls.TEXT)),

		GREETINGS(GreeterClient.class,
				(client) -> (number) -> client.getBean(Greeter.class)
					.greet("Ada")
					.doOnNext((greeting) -> assertThat(greeting).isEqualTo("Hello Ada"))),

		GREETINGS_AND_COUNTS(TwoServicesClient.class,
				(client) -> (number) -> (number % 2 == 0) ? client.getBean(Greeter.class).greet("Ada")
						: client.getBean(SteadyCalls.WordCount.class).count(SteadyCalls.TEXT));

		private final Class<?> application;

		private final Function<BeanFactory, LongFunction<Mono<?>>> call;

		Calls(Class<?> application, Function<BeanFactory, LongFunction<Mono<?>>> call) {
			this.application = application;
			this.call = call;
		}

	}

	@RpcContract(name = "demo.Greeter")
	interface Greeter {

		Mono<String> greet(String name);

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@ImportRpcClients(types = Greeter.class)
	static class GreeterClient {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@ImportRpcClients(types = { Greeter.class, SteadyCalls.WordCount.class })
	static class TwoServicesClient {

	}

}
