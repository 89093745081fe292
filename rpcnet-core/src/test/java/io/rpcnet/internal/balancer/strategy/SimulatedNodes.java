package io.rpcnet.internal.balancer.strategy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;

import io.netty.util.concurrent.ImmediateEventExecutor;
import io.rsocket.RSocket;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcStatus;
import io.rpcnet.client.RpcClientProperties;
import io.rpcnet.cluster.Node;
import io.rpcnet.internal.balancer.node.MethodLatency;
import io.rpcnet.internal.balancer.node.NodeConnection;
import io.rpcnet.internal.call.NodeMonitor;
import io.rpcnet.internal.connection.TestConnections;

/**
 * Nodes that answer after random times on a simulated clock, and the calls to them.
 */
final class SimulatedNodes {

	private static final double NANOS = 1e9;

	private final Random random = new Random(42);

	private final List<Simulated> nodes = new ArrayList<>();

	private final PriorityQueue<Call> calls = new PriorityQueue<>(Comparator.comparingLong(Call::end));

	private final List<Method> methods = new ArrayList<>(List.of(new Method(new MethodLatency(), 1)));

	private final Balancing balancing;

	private long now;

	private Candidates candidates;

	SimulatedNodes(Duration slowStart) {
		this(RpcClientProperties.LoadBalancing.Strategy.P2C, slowStart, null);
	}

	SimulatedNodes(RpcClientProperties.LoadBalancing.Strategy strategy, Duration slowStart, @Nullable String zone) {
		this.balancing = new Balancing(strategy, slowStart.toNanos(), zone, () -> this.now, () -> this.random);
		this.candidates = new Candidates(List.of(), this.balancing, NodeIdentities.UNRESERVED);
	}

	Simulated add(String label, int weight, double millis) {
		return add(Node.builder(label, label).weight(weight).rpcAddress("127.0.0.1:1").build(), millis);
	}

	Simulated add(Node node, double millis) {
		NodeConnection connection = new NodeConnection(node, (address) -> Mono.just(TestConnections.of(new RSocket() {

			@Override
			public Mono<Void> onClose() {
				return Mono.never();
			}

		})), ImmediateEventExecutor.INSTANCE, () -> {
		}, NodeMonitor.NONE, null);
		connection.start();
		Simulated added = new Simulated(connection, millis);
		this.nodes.add(added);
		this.candidates = this.candidates.replaceBy(this.nodes.stream().map(Simulated::connection).toList());
		return added;
	}

	/** Let some of the calls be of another method, which takes longer on all nodes. */
	void addMethod(double times) {
		this.methods.add(new Method(new MethodLatency(), times));
	}

	/**
	 * Begin calls at random times, and count them at each node.
	 */
	void run(double perSecond, Duration duration) {
		this.nodes.forEach(Simulated::reset);
		long end = this.now + duration.toNanos();
		while (true) {
			long next = this.now + (long) exponential(NANOS / perSecond);
			endCalls(Math.min(next, end));
			if (next >= end) {
				this.now = end;
				return;
			}
			this.now = next;
			begin(null);
		}
	}

	/** Begin a call, with an affinity key or without. */
	Simulated begin(@Nullable String key) {
		NodeConnection picked = this.candidates.pick(Map.of(), Set.of(), key);
		Simulated node = this.nodes.stream().filter((known) -> known.connection == picked).findFirst().orElseThrow();
		picked.load().use(this.now);
		picked.begin();
		node.count++;
		Method method = this.methods.get(this.random.nextInt(this.methods.size()));
		boolean rare = this.random.nextDouble() < node.rareShare;
		double millis = rare ? node.rareMillis : exponential(node.millis * method.times * node.crowd());
		this.calls.add(new Call(node, method, this.now, this.now + (long) (millis * 1e6),
				rare ? node.rareFailure : node.failure));
		return node;
	}

	private void endCalls(long until) {
		while (!this.calls.isEmpty() && this.calls.peek().end() <= until) {
			Call ended = this.calls.poll();
			this.now = ended.end();
			ended.node.connection.end();
			ended.method.latency.ended(ended.node.connection, ended.failure, ended.end - ended.begin, this.now);
		}
	}

	private double exponential(double mean) {
		return -Math.log(1 - this.random.nextDouble()) * mean;
	}

	private record Method(MethodLatency latency, double times) {

	}

	private record Call(Simulated node, Method method, long begin, long end, @Nullable RpcStatus failure) {

	}

	/** A node, and how many calls it got. */
	final class Simulated {

		private final NodeConnection connection;

		private double millis;

		private @Nullable RpcStatus failure;

		/** So many calls at a time take no longer than one. */
		private int capacity = Integer.MAX_VALUE;

		private double rareShare;

		private double rareMillis;

		private @Nullable RpcStatus rareFailure;

		private int count;

		private Simulated(NodeConnection connection, double millis) {
			this.connection = connection;
			this.millis = millis;
		}

		NodeConnection connection() {
			return this.connection;
		}

		void answerIn(double millis) {
			this.millis = millis;
			this.failure = null;
		}

		/** Let calls take longer while there are more than this. */
		void limit(int capacity) {
			this.capacity = capacity;
		}

		private double crowd() {
			return Math.max(1, (double) this.connection.inFlight() / this.capacity);
		}

		/** Let some of the calls end in another way. */
		void sometimes(double share, double millis, @Nullable RpcStatus failure) {
			this.rareShare = share;
			this.rareMillis = millis;
			this.rareFailure = failure;
		}

		void failAtOnce(RpcStatus status) {
			this.millis = 0.1;
			this.failure = status;
		}

		private void reset() {
			this.count = 0;
		}

		/** Return the share of the calls that the node got. */
		double share() {
			return (double) this.count / SimulatedNodes.this.nodes.stream().mapToInt((node) -> node.count).sum();
		}

	}

}
