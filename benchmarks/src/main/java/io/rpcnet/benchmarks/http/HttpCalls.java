package io.rpcnet.benchmarks.http;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import io.rpcnet.benchmarks.harness.Arguments;
import io.rpcnet.benchmarks.harness.Certificates;
import io.rpcnet.benchmarks.harness.Jvm;
import io.rpcnet.benchmarks.harness.Measurement;
import io.rpcnet.benchmarks.harness.Ratio;
import io.rpcnet.benchmarks.harness.Sample;
import io.rpcnet.benchmarks.harness.Surroundings;
import io.rpcnet.benchmarks.harness.Tool;

/**
 * Measures the CPU time that a server needs for a call through the HTTP gateway, relative
 * to a controller in the same JVM.
 *
 * @since 0.1.0
 */
public final class HttpCalls extends Tool {

	private static final List<String> METHODS = List.of("blocking", "reactive");

	/** The higher load comes first, because it warms up the JVM sooner. */
	private static final List<Integer> CONNECTIONS = List.of(64, 1);

	private static final Duration LONGEST_WARM_UP = Duration.ofMinutes(5);

	/** The compilers count as idle below this time in a pair of measurements. */
	private static final int IDLE_COMPILE_MILLIS = 40;

	private static final List<String> PROPERTIES = List.of("--spring.main.banner-mode=off", "--logging.level.root=WARN",
			"--server.address=127.0.0.1", "--server.port=0", "--server.tomcat.max-keep-alive-requests=-1",
			"--rpcnet.cluster.enabled=false", "--rpcnet.server.address=127.0.0.1", "--rpcnet.server.port=0",
			"--rpcnet.server.ssl.bundle=node", "--rpcnet.http.contracts=benchmarks.*",
			"--rpcnet.http.anonymous=benchmarks.*");

	private final List<Stack> stacks;

	private final int rounds;

	private final Duration duration;

	private final Path classPaths;

	private final Path json;

	private final List<Result> results = new ArrayList<>();

	private HttpCalls(Arguments given) {
		super("http");
		this.stacks = given.some("--only", Stack.values());
		this.rounds = given.number("--rounds", 99, 11);
		this.duration = Duration.ofSeconds(given.number("--seconds", 60, 1));
		this.classPaths = Path.of(given.text("--class-paths", "benchmarks/class-paths"));
		this.json = Path.of(given.text("--json", "http.json"));
	}

	/**
	 * Measure and print.
	 * @param arguments the options of {@code benchmarks/http}
	 * @throws Exception if that is not possible
	 */
	public static void main(String[] arguments) throws Exception {
		run("http", arguments, (given) -> new HttpCalls(
				new Arguments(given, Set.of(), Set.of("--only", "--rounds", "--seconds", "--json", "--class-paths"))));
	}

	@Override
	protected void measure(Certificates certificates) throws IOException {
		Map<String, Object> root = Surroundings.describe();
		System.out.println(Surroundings.head(root));
		System.out.print(format("%-10s%-10s%12s%16s%12s%24s%n", "stack", "method", "connections", "controller us",
				"/rpc us", "/rpc / controller"));
		for (Stack stack : this.stacks) {
			attempt(stack.toString(), () -> measure(stack, certificates));
		}
		root.put("rounds", this.rounds);
		root.put("results", this.results);
		write(root, this.json);
	}

	private void measure(Stack stack, Certificates certificates) throws Exception {
		List<String> arguments = new ArrayList<>(PROPERTIES);
		arguments.addAll(certificates.bundle());
		try (Jvm server = new Jvm("server of " + stack, Jvm.options(), Jvm.classPath(this.classPaths, stack.toString()),
				WebProcess.class, arguments)) {
			int port = server.ask("port", Integer.class);
			for (String method : METHODS) {
				for (int connections : CONNECTIONS) {
					Load controller = new Load(server, port, "/%s/%s".formatted(stack, method), connections);
					Load gateway = new Load(server, port, "/rpc/benchmarks.Orders/v1/" + method, connections);
					warmUp(server, controller, gateway);
					report(compare(stack, method, controller, gateway));
				}
			}
		}
	}

	private void warmUp(Jvm server, Load controller, Load gateway) throws Exception {
		long end = System.nanoTime() + LONGEST_WARM_UP.toNanos();
		while (System.nanoTime() - end < 0) {
			long before = server.ask("sample", Sample.class).compileMillis();
			controller.run(Duration.ofSeconds(1));
			gateway.run(Duration.ofSeconds(1));
			awaitIdle(server, end);
			if (server.ask("sample", Sample.class).compileMillis() - before < IDLE_COMPILE_MILLIS) {
				return;
			}
		}
		warn("the compilers are still busy with " + gateway.path());
	}

	// Beside 64 busy threads, the compilers get so little CPU time that they
	// seem to have finished
	private static void awaitIdle(Jvm server, long end) throws Exception {
		long before;
		do {
			before = server.ask("sample", Sample.class).cpuNanos();
			Thread.sleep(100);
		}
		while (server.ask("sample", Sample.class).cpuNanos() - before > TimeUnit.MILLISECONDS
			.toNanos(IDLE_COMPILE_MILLIS) && System.nanoTime() - end < 0);
	}

	private Result compare(Stack stack, String method, Load controller, Load gateway) throws Exception {
		double[] baseline = new double[this.rounds];
		double[] own = new double[this.rounds];
		double[] ratios = new double[this.rounds];
		for (int i = 0; i < this.rounds; i++) {
			baseline[i] = controller.run(this.duration);
			own[i] = gateway.run(this.duration);
			ratios[i] = own[i] / baseline[i];
		}
		Stream.of(baseline, own, ratios).forEach(Arrays::sort);
		return new Result(stack.toString(), method, gateway.connections(), Measurement.median(baseline),
				Measurement.median(own), Ratio.of(ratios));
	}

	private void report(Result result) {
		this.results.add(result);
		Ratio ratio = result.ratio();
		System.out.print(format("%-10s%-10s%12d%16.1f%12.1f%24s%n", result.stack(), result.method(),
				result.connections(), result.controllerMicros(), result.gatewayMicros(),
				format("%.2f (%.2f-%.2f)", ratio.median(), ratio.least(), ratio.most())));
	}

	private enum Stack {

		WEBMVC, WEBFLUX;

		@Override
		public String toString() {
			return name().toLowerCase(Locale.ROOT);
		}

	}

	record Result(String stack, String method, int connections, double controllerMicros, double gatewayMicros,
			Ratio ratio) {

	}

}
