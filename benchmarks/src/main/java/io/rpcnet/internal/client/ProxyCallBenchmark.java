package io.rpcnet.internal.client;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcContract;
import io.rpcnet.internal.balancer.NodeConnections;
import io.rpcnet.internal.balancer.SelectionRules;
import io.rpcnet.internal.balancer.discovery.NodeDirectory;
import io.rpcnet.internal.balancer.strategy.Balancing;
import io.rpcnet.internal.call.CallMonitor;
import io.rpcnet.internal.call.NodeMonitor;
import io.rpcnet.internal.client.settings.ClientSettings;
import io.rpcnet.internal.client.settings.ContractSettings;
import io.rpcnet.internal.client.settings.RetryPolicy;
import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.contract.ListedErrors;
import io.rpcnet.internal.credentials.ClientTokens;
import io.rpcnet.internal.log.StartupWarnings;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.proxy.ProxyRpcClientFactory;
import io.rpcnet.internal.settings.Refreshable;

/**
 * A call by a typed client, from the proxy through codec, metadata and the choice of a
 * node to its connection and back. The connection is none: it returns what it is given.
 *
 * @since 0.1.0
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(2)
public class ProxyCallBenchmark {

	private static final Duration TIMEOUT = Duration.ofSeconds(10);

	private static final byte[] EMPTY = {};

	private final EventLoops loops = new EventLoops("benchmark", 1);

	private final NodeConnections connections = new NodeConnections(new NodeDirectory(null, null),
			(address, member, fixed, trusted) -> Mono.just(new MirrorConnection()), () -> this.loops,
			new AtomicInteger()::addAndGet, (label) -> NodeMonitor.NONE, SelectionRules.unrestricted(Balancing.PLAIN));

	private final Calls calls = new ProxyRpcClientFactory(this.connections, PayloadCodecs.with(List.of()),
			ListedErrors.NONE, new Refreshable<>(settings()), List.of(), CallMonitor.of(List.of()), null,
			ClientTokens.NONE, null, (type) -> null, StartupWarnings.current())
		.create(Calls.class);

	@SuppressWarnings("NullAway") // It overlooks that a nested type may be null
	private static ClientSettings settings() {
		ContractSettings contract = new ContractSettings(TIMEOUT, null, TIMEOUT, PayloadCodecs.CBOR, Map.of(),
				List.of("127.0.0.1:1"), Map.of(), null, null, 0, RetryPolicy.DEFAULT, List.of(), true);
		return new ClientSettings(TIMEOUT, TIMEOUT, PayloadCodecs.CBOR, RetryPolicy.DEFAULT,
				Map.of("benchmarks.Calls", contract));
	}

	/**
	 * End the threads.
	 */
	@TearDown(Level.Trial)
	public void close() {
		this.connections.close();
		this.loops.close();
	}

	/**
	 * Call with a payload that no codec looks at.
	 * @return the answer
	 */
	@Benchmark
	public byte @Nullable [] bytes() {
		return this.calls.bytes(EMPTY).block();
	}

	/**
	 * Call with a record, which is written and read once.
	 * @return the answer
	 */
	@Benchmark
	public @Nullable Point record() {
		return this.calls.record(new Point(1, 2)).block();
	}

	@RpcContract(name = "benchmarks.Calls")
	interface Calls {

		Mono<byte[]> bytes(byte[] value);

		Mono<Point> record(Point value);

	}

	/**
	 * A record.
	 *
	 * @param x a number
	 * @param y a number
	 * @since 0.1.0
	 */
	public record Point(int x, int y) {

	}

}
