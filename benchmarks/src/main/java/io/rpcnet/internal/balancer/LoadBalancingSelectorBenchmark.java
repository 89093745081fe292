package io.rpcnet.internal.balancer;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import reactor.core.publisher.Mono;

import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeContract;
import io.rpcnet.internal.balancer.discovery.NodeDirectory;
import io.rpcnet.internal.balancer.node.NodeConnection;
import io.rpcnet.internal.balancer.strategy.Balancing;
import io.rpcnet.internal.call.NodeMonitor;
import io.rpcnet.internal.client.MirrorConnection;
import io.rpcnet.internal.net.EventLoops;

/**
 * The choice of a node among many that may be called.
 *
 * @since 0.1.0
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(2)
public class LoadBalancingSelectorBenchmark {

	/**
	 * How many nodes there are.
	 */
	@Param({ "10", "1000" })
	public int nodes;

	/**
	 * How many different weights the nodes have.
	 */
	@Param({ "1", "3" })
	public int weights;

	private final EventLoops loops = new EventLoops("benchmark", 1);

	private final NodeConnections connections = new NodeConnections(new NodeDirectory(null, null),
			(address, member, fixed, trusted) -> Mono.just(new MirrorConnection()), () -> this.loops,
			new AtomicInteger()::addAndGet, (label) -> NodeMonitor.NONE, SelectionRules.unrestricted(Balancing.PLAIN));

	private final LoadBalancingSelector selector = new LoadBalancingSelector(new NodeContract("benchmarks.Nothing", 1),
			this.connections, Duration.ofSeconds(1), List.of());

	/**
	 * Connect.
	 */
	@Setup
	public void connect() {
		this.selector.candidates(IntStream.range(0, this.nodes).mapToObj(this::connection).toList());
	}

	private NodeConnection connection(int number) {
		Node node = Node.builder("node-" + number, "node-" + number)
			.rpcAddress("127.0.0.1:" + (number + 1))
			.weight(1 + number % this.weights)
			.build();
		NodeConnection connection = new NodeConnection(node, (called) -> Mono.just(new MirrorConnection()),
				this.loops.group().next(), () -> {
				}, NodeMonitor.NONE, null);
		connection.start();
		// Some answer faster than others, but none is slow
		connection.load().responded(Math.log(0.5 + number % 10 / 10.0), System.nanoTime());
		return connection;
	}

	/**
	 * End the threads.
	 */
	@TearDown
	public void close() {
		this.connections.close();
		this.loops.close();
	}

	/**
	 * Choose.
	 * @return the chosen node's connection
	 */
	@Benchmark
	public @Nullable Object pick() {
		return this.selector.pick(Map.of(), Set.of(), null);
	}

}
