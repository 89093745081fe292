package io.rpcnet.benchmarks.jmh;

import java.util.concurrent.TimeUnit;

import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcService;
import io.rpcnet.RpcStatus;
import io.rpcnet.client.RpcClient;
import io.rpcnet.observability.RpcEndpointAutoConfiguration;

/**
 * Calls that all fail, with and without the records of {@code rpcnet why}. The
 * application calls itself without TLS or logging, so that recording has its largest
 * share. On one processor, the time is CPU time.
 *
 * @since 0.1.0
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Warmup(iterations = 10, time = 5)
@Measurement(iterations = 8, time = 5)
@Fork(1)
public class FailedCallBenchmark {

	private static final int CALLS = 1024;

	private final ConfigurableApplicationContext plain = start(false);

	private final ConfigurableApplicationContext recording = start(true);

	private static ConfigurableApplicationContext start(boolean recorded) {
		return new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
			.run("--spring.main.banner-mode=off", "--logging.level.root=ERROR", "--spring.grpc.server.enabled=false",
					"--rpcnet.cluster.enabled=true", "--rpcnet.server.address=127.0.0.1", "--rpcnet.server.port=0",
					"--rpcnet.server.ssl.enabled=false", "--rpcnet.cluster.address=127.0.0.1",
					"--rpcnet.cluster.port=0", "--rpcnet.cluster.ssl.enabled=false",
					"--spring.autoconfigure.exclude=" + (recorded ? "" : RpcEndpointAutoConfiguration.class.getName()));
	}

	/**
	 * Make calls in both applications in turn, so that both meet the same noise and the
	 * same compiled code.
	 * @param times receives the durations
	 */
	@Benchmark
	@OperationsPerInvocation(2 * CALLS)
	public void fail(Times times) {
		times.plainNanos += fail(this.plain);
		times.recordingNanos += fail(this.recording);
	}

	private static long fail(ConfigurableApplicationContext application) {
		Failing client = application.getBean(Application.class).client;
		long start = System.nanoTime();
		Flux.range(0, CALLS)
			.flatMap((number) -> client.fail()
				.onErrorComplete((ex) -> ex instanceof RpcException failure && failure.status() == RpcStatus.INTERNAL
						&& failure.requestId() != null),
					64)
			.blockLast();
		return System.nanoTime() - start;
	}

	/** Stop the applications. */
	@TearDown
	public void stop() {
		this.plain.close();
		this.recording.close();
	}

	/** The total time of equally many calls. */
	@State(Scope.Thread)
	@AuxCounters(AuxCounters.Type.EVENTS)
	public static class Times {

		/** Without records. */
		public long plainNanos;

		/** With records. */
		public long recordingNanos;

	}

	@RpcContract(name = "bench.Failing")
	interface Failing {

		Mono<Integer> fail();

	}

	@RpcService
	static class FailingService implements Failing {

		@Override
		public Mono<Integer> fail() {
			return Mono.error(new RpcException(RpcStatus.INTERNAL, "The disk is full"));
		}

	}

	@EnableAutoConfiguration
	@Import(FailingService.class)
	static class Application {

		private final Failing client;

		Application(@RpcClient Failing client) {
			this.client = client;
		}

	}

}
