package io.rpcnet.internal.observability;

import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;

import io.rpcnet.RpcStatus;
import io.rpcnet.internal.call.NodeMonitor;

/**
 * Records the calls to all nodes with one label.
 */
final class MeteredNode implements NodeMonitor {

	private static final Duration[] BUCKETS = MeteredCalls.BUCKETS.toArray(Duration[]::new);

	/** Statuses that the caller caused, whichever node it called. */
	private static final Set<RpcStatus> OF_CALLERS = EnumSet.of(RpcStatus.CANCELLED, RpcStatus.INVALID_ARGUMENT,
			RpcStatus.NOT_FOUND);

	/** Statuses that the caller caused, or the settings of the node. */
	private static final Set<RpcStatus> DENIALS = EnumSet.of(RpcStatus.PERMISSION_DENIED, RpcStatus.UNAUTHENTICATED);

	private final String tag;

	private final Timer latency;

	private final Counter failures;

	private final Counter denials;

	private final Consumer<MeteredNode> whenGone;

	/**
	 * The number of connections that use these meters. Guarded by {@link MeteredNodes}.
	 */
	private int users;

	MeteredNode(String tag, MeterRegistry registry, Consumer<MeteredNode> whenGone) {
		this.tag = tag;
		this.whenGone = whenGone;
		this.latency = Timer.builder("rpc.node.latency")
			.description("Time that callers wait for the response of a node")
			.tag("node", tag)
			.serviceLevelObjectives(BUCKETS)
			.register(registry);
		this.failures = Counter.builder("rpc.node.failures")
			.description("Failed calls to a node, excluding caller errors")
			.tag("node", tag)
			.register(registry);
		this.denials = Counter.builder("rpc.node.refusals")
			.description("Calls that a node rejected because authentication or authorization failed")
			.tag("node", tag)
			.register(registry);
	}

	/**
	 * Return whether a failure is the fault of the called node, not of its caller.
	 */
	static boolean isFault(RpcStatus status) {
		return !OF_CALLERS.contains(status) && !DENIALS.contains(status);
	}

	String tag() {
		return this.tag;
	}

	void addUser() {
		this.users++;
	}

	void removeUser() {
		this.users--;
	}

	boolean isUsed() {
		return this.users > 0;
	}

	@Override
	public void waited(long nanos) {
		this.latency.record(nanos, TimeUnit.NANOSECONDS);
	}

	@Override
	public void failed(RpcStatus status) {
		if (DENIALS.contains(status)) {
			this.denials.increment();
		}
		else if (isFault(status)) {
			this.failures.increment();
		}
	}

	@Override
	public void gone() {
		this.whenGone.accept(this);
	}

	void remove(MeterRegistry registry) {
		registry.remove(this.latency);
		registry.remove(this.failures);
		registry.remove(this.denials);
	}

}
