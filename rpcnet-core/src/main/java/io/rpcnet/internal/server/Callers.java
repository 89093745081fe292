package io.rpcnet.internal.server;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.call.RpcPeer;
import io.rpcnet.internal.contract.Contract;

/**
 * Counts received calls by the name in the certificate of the caller, and within a name
 * by the node id that the caller sent. Members that can be queried for the calls they
 * make are left out. So are built-in services: operators and probes would see themselves.
 * Thread-safe.
 */
public final class Callers {

	/** Counts all callers beyond the limit. */
	static final String OTHERS = "others";

	/** The limit of names, and of node ids within each name. */
	static final int MAX_CALLERS = 100;

	private static final int LONGEST_NAME = 100;

	private final Map<String, NameCounts> named = new TreeMap<>();

	/**
	 * Return the callers since startup. Callers without a connection may be evicted by
	 * new ones.
	 * @return the callers, sorted by name
	 */
	public synchronized List<Caller> all() {
		return this.named.entrySet().stream().map((entry) -> entry.getValue().snapshot(entry.getKey())).toList();
	}

	/**
	 * Add a connection.
	 * @param name the name in the certificate of the caller, empty without one
	 * @param nodeId the unverified id that the caller sent, or null
	 */
	synchronized Connection connect(String name, @Nullable String nodeId) {
		String shortened = name.substring(0, Math.min(name.length(), LONGEST_NAME));
		if (!this.named.containsKey(shortened) && this.named.size() >= MAX_CALLERS) {
			this.named.values().removeIf(NameCounts::isDisconnected);
		}
		boolean fits = this.named.containsKey(shortened) || this.named.size() < MAX_CALLERS;
		Counts counts = this.named.computeIfAbsent(fits ? shortened : OTHERS, (key) -> new NameCounts()).of(nodeId);
		counts.connections++;
		return new Connection(counts, new RpcPeer.Name(shortened, nodeId));
	}

	private synchronized void disconnect(Counts counts) {
		counts.connections--;
	}

	/**
	 * The callers with one certificate name.
	 *
	 * @param name the name in their certificate, empty without one
	 * @param connections their open connections
	 * @param requests the calls that they have made
	 * @param nodes the callers that sent a node id, which the totals include
	 */
	public record Caller(String name, int connections, long requests, List<CallingNode> nodes) {

	}

	/**
	 * A caller that sent its node id.
	 *
	 * @param id the id
	 * @param connections its open connections
	 * @param requests the calls that it has made
	 */
	public record CallingNode(String id, int connections, long requests) {

	}

	private static final class Counts {

		private final LongAdder requests = new LongAdder();

		/** Guarded by {@link Callers}. */
		private int connections;

	}

	/** Guarded by {@link Callers}. */
	private static final class NameCounts {

		private final Counts unidentified = new Counts();

		private final Map<String, Counts> nodes = new TreeMap<>();

		/** The calls of evicted nodes, which stay in the total. */
		private long evicted;

		private Counts of(@Nullable String nodeId) {
			if (nodeId == null) {
				return this.unidentified;
			}
			if (!hasCapacityFor(nodeId)) {
				evictDisconnected();
			}
			return hasCapacityFor(nodeId) ? this.nodes.computeIfAbsent(nodeId, (id) -> new Counts())
					: this.unidentified;
		}

		private boolean hasCapacityFor(String nodeId) {
			return this.nodes.size() < MAX_CALLERS || this.nodes.containsKey(nodeId);
		}

		private void evictDisconnected() {
			for (Counts node : this.nodes.values()) {
				this.evicted += (node.connections == 0) ? node.requests.sum() : 0;
			}
			this.nodes.values().removeIf((node) -> node.connections == 0);
		}

		private boolean isDisconnected() {
			return this.unidentified.connections == 0
					&& this.nodes.values().stream().allMatch((node) -> node.connections == 0);
		}

		// Reads each counter once, so that the total matches its parts
		private Caller snapshot(String name) {
			List<CallingNode> parts = new ArrayList<>();
			this.nodes.forEach((id, node) -> parts.add(new CallingNode(id, node.connections, node.requests.sum())));
			int connections = this.unidentified.connections + parts.stream().mapToInt(CallingNode::connections).sum();
			long requests = this.unidentified.requests.sum() + parts.stream().mapToLong(CallingNode::requests).sum();
			return new Caller(name, connections, this.evicted + requests, List.copyOf(parts));
		}

	}

	/**
	 * A connection of a caller, used by its event loop.
	 */
	final class Connection {

		private final Counts counts;

		private final RpcPeer.Name name;

		private boolean closed;

		private Connection(Counts counts, RpcPeer.Name name) {
			this.counts = counts;
			this.name = name;
		}

		RpcPeer.Name name() {
			return this.name;
		}

		void count(String route) {
			if (!route.startsWith(Contract.BUILT_IN)) {
				this.counts.requests.increment();
			}
		}

		void close() {
			if (!this.closed) {
				this.closed = true;
				disconnect(this.counts);
			}
		}

	}

}
