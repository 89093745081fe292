package io.rpcnet.internal.observability;

import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import reactor.core.Disposable;
import reactor.core.scheduler.Scheduler;

import io.rpcnet.RpcStatus;
import io.rpcnet.internal.call.NodeMonitor;

/**
 * Meters of each node that this node calls. Labels come from the network, and every new
 * process may bring another: the number of labels is limited, and the meters of a node
 * are removed some time after it has gone.
 */
public final class MeteredNodes implements NodeMonitor.Source, AutoCloseable {

	/** The label of nodes beyond the limit. */
	static final String OTHERS = "others";

	static final int MAX_NODES = 1000;

	/** The limit of {@code rpcnet.node.label}, which other members may ignore. */
	static final int MAX_LABEL = 128;

	/** Covers a last scrape and alerts that look back five minutes. */
	static final Duration KEPT = Duration.ofMinutes(10);

	/** Statuses that the caller caused, whichever node it called. */
	private static final Set<RpcStatus> OF_CALLERS = EnumSet.of(RpcStatus.CANCELLED, RpcStatus.INVALID_ARGUMENT,
			RpcStatus.NOT_FOUND);

	/** Statuses that the caller caused, or the settings of the node. */
	private static final Set<RpcStatus> DENIALS = EnumSet.of(RpcStatus.PERMISSION_DENIED, RpcStatus.UNAUTHENTICATED);

	private final MeterRegistry registry;

	private final Scheduler scheduler;

	private final Map<String, MeteredNode> nodes = new HashMap<>();

	/** Scheduled removals by label, the earliest first. */
	private final Map<String, Disposable> removals = new LinkedHashMap<>();

	private boolean closed;

	/**
	 * Create the source, without any meter yet.
	 * @param registry the registry for all meters
	 * @param scheduler runs the removals
	 */
	public MeteredNodes(MeterRegistry registry, Scheduler scheduler) {
		this.registry = registry;
		this.scheduler = scheduler;
	}

	@Override
	public synchronized NodeMonitor monitor(String label) {
		MeteredNode node = this.nodes.computeIfAbsent(tag(label), (tag) -> new MeteredNode(tag, this.registry));
		node.users++;
		Disposable removal = this.removals.remove(node.tag);
		if (removal != null) {
			removal.dispose();
		}
		return node;
	}

	private String tag(String label) {
		String tag = (label.codePointCount(0, label.length()) <= MAX_LABEL) ? label
				: label.substring(0, label.offsetByCodePoints(0, MAX_LABEL));
		return (this.nodes.containsKey(tag) || hasRoom()) ? tag : OTHERS;
	}

	private boolean hasRoom() {
		Iterator<Map.Entry<String, Disposable>> gone = this.removals.entrySet().iterator();
		if (this.nodes.size() >= MAX_NODES && gone.hasNext()) {
			Map.Entry<String, Disposable> longest = gone.next();
			longest.getValue().dispose();
			remove(longest.getKey());
		}
		return this.nodes.size() < MAX_NODES;
	}

	private synchronized void release(MeteredNode node) {
		node.users--;
		if (node.users == 0 && !this.closed) {
			this.removals.put(node.tag,
					this.scheduler.schedule(() -> removeIfGone(node), KEPT.toMillis(), TimeUnit.MILLISECONDS));
		}
	}

	private synchronized void removeIfGone(MeteredNode node) {
		// The node may have come back while this thread waited for the lock
		if (node.users == 0 && this.nodes.get(node.tag) == node) {
			remove(node.tag);
		}
	}

	private void remove(String tag) {
		this.removals.remove(tag);
		MeteredNode node = this.nodes.remove(tag);
		if (node != null) {
			List.of(node.latency, node.failures, node.denials).forEach(this.registry::remove);
		}
	}

	/**
	 * Cancel all removals. The meters stay: the registry closes with the application, and
	 * may publish them once more.
	 */
	@Override
	public synchronized void close() {
		this.closed = true;
		this.removals.values().forEach(Disposable::dispose);
		this.removals.clear();
	}

	/**
	 * Return whether a failure is the fault of the called node, not of its caller.
	 */
	static boolean isFault(RpcStatus status) {
		return !OF_CALLERS.contains(status) && !DENIALS.contains(status);
	}

	/**
	 * Records the calls to all nodes with one label.
	 */
	private final class MeteredNode implements NodeMonitor {

		private final String tag;

		private final Timer latency;

		private final Counter failures;

		private final Counter denials;

		/**
		 * The number of connections that use these meters. Guarded by
		 * {@link MeteredNodes}.
		 */
		private int users;

		MeteredNode(String tag, MeterRegistry registry) {
			this.tag = tag;
			this.latency = Timer.builder("rpc.node.latency")
				.description("Time that callers wait for the response of a node")
				.tag("node", tag)
				.serviceLevelObjectives(CallMetrics.BUCKETS)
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
			release(this);
		}

	}

}
