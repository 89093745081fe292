package io.rpcnet.internal.cluster;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.rpcnet.cluster.ClusterEvent;
import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeFailed;
import io.rpcnet.cluster.NodeJoined;
import io.rpcnet.cluster.NodeLeft;
import io.rpcnet.cluster.NodeRegistry;
import io.rpcnet.cluster.NodeRole;
import io.rpcnet.cluster.NodeUpdated;
import io.rpcnet.cluster.WorkerRegistry;

/**
 * The current nodes of the cluster. Turns changes of members into events for
 * applications. Readers get immutable snapshots; changes come from one thread at a time.
 * <p>
 * Attached workers are listed beside the members, but do not gossip. There may be
 * thousands, so their changes take constant time, and the next reader merges the lists.
 */
public final class ClusterView implements NodeRegistry {

	private static final Comparator<Node> ORDER = Comparator.comparing(Node::label).thenComparing(Node::id);

	private static final String OWN_CONTRACTS = "rpcnet.";

	private final Map<String, Node> others = new HashMap<>();

	/** Engine ids of members that have left and that the engine has not removed yet. */
	private final Set<String> leavers = new HashSet<>();

	private volatile CompletableFuture<Void> firstOther = new CompletableFuture<>();

	private final Map<String, Node> attached = new LinkedHashMap<>();

	/** This node and the members. */
	private volatile Snapshot snapshot;

	/** The same with the attached workers, or null after a change. */
	private volatile @Nullable Snapshot merged;

	public ClusterView(Node self) {
		this.snapshot = Snapshot.of(self, List.of());
	}

	Node self() {
		return this.snapshot.self();
	}

	/** Return whether this node sees no other member. */
	boolean isAlone() {
		return this.snapshot.nodes().size() == 1;
	}

	synchronized void self(Node self) {
		this.snapshot = Snapshot.of(self, this.others.values());
		this.merged = null;
		if (!isAlone()) {
			this.firstOther.complete(null);
		}
	}

	/**
	 * Return a future for the first other member that is seen. It completes on the thread
	 * of the change.
	 */
	CompletionStage<Void> firstOther() {
		return this.firstOther;
	}

	/** Forget all members. Attached workers stay as long as they are connected. */
	synchronized void clear(Node self) {
		this.others.clear();
		this.leavers.clear();
		if (this.firstOther.isDone()) {
			this.firstOther = new CompletableFuture<>();
		}
		self(self);
	}

	/**
	 * Apply the description that a member sent.
	 * @param memberId the engine's id of the member
	 * @return the events that this causes; none if the member has left, because the
	 * engine may still deliver an earlier description then
	 */
	public synchronized List<ClusterEvent> update(String memberId, Node node) {
		if (this.leavers.contains(memberId)) {
			return List.of();
		}
		List<ClusterEvent> events = new ArrayList<>();
		Node previous = this.others.put(memberId, node);
		if (previous == null) {
			removeReplaced(memberId, node, events);
			events.add(new NodeJoined(node));
		}
		else if (!previous.equals(node)) {
			events.add(new NodeUpdated(node, previous));
		}
		self(self());
		return events;
	}

	// Two processes cannot share an address, so the older one has ended, though the
	// engine may need seconds to notice
	private void removeReplaced(String memberId, Node node, List<ClusterEvent> events) {
		this.others.entrySet().removeIf((entry) -> {
			boolean replaced = !entry.getKey().equals(memberId) && !node.gossipAddress().isEmpty()
					&& entry.getValue().gossipAddress().equals(node.gossipAddress());
			if (replaced) {
				events.add(new NodeFailed(entry.getValue()));
			}
			return replaced;
		});
	}

	public synchronized List<ClusterEvent> left(String memberId) {
		this.leavers.add(memberId);
		Node node = remove(memberId);
		return (node != null) ? List.of(new NodeLeft(node)) : List.of();
	}

	/**
	 * Remove a member that the engine has removed.
	 * @param memberId the engine's id of the member
	 * @return the events that this causes; none if the member left before
	 */
	synchronized List<ClusterEvent> failed(String memberId) {
		this.leavers.remove(memberId);
		Node node = remove(memberId);
		return (node != null) ? List.of(new NodeFailed(node)) : List.of();
	}

	private @Nullable Node remove(String memberId) {
		Node node = this.others.remove(memberId);
		if (node != null) {
			self(self());
		}
		return node;
	}

	/** Add an attached worker, or change its description. */
	synchronized List<ClusterEvent> attach(Node worker) {
		Node previous = this.attached.put(worker.id(), worker);
		if (worker.equals(previous)) {
			return List.of();
		}
		this.merged = null;
		return List.of((previous != null) ? new NodeUpdated(worker, previous) : new NodeJoined(worker));
	}

	/**
	 * Remove an attached worker.
	 * @param left whether it has drained before, rather than failed
	 */
	synchronized List<ClusterEvent> detach(String id, boolean left) {
		Node worker = this.attached.remove(id);
		if (worker == null) {
			return List.of();
		}
		this.merged = null;
		return List.of(left ? new NodeLeft(worker) : new NodeFailed(worker));
	}

	/** Return the other members, by the engine's ids. */
	synchronized Map<String, Node> others() {
		return Map.copyOf(this.others);
	}

	/** Return this node and the other members, without attached workers. */
	List<Node> members() {
		return this.snapshot.nodes();
	}

	@Override
	public List<Node> all() {
		return merged().nodes();
	}

	private Snapshot merged() {
		Snapshot known = this.merged;
		return (known != null) ? known : merge();
	}

	private synchronized Snapshot merge() {
		Snapshot known = this.merged;
		if (known == null) {
			known = this.attached.isEmpty() ? this.snapshot : Snapshot.of(self(),
					Stream.concat(this.others.values().stream(), this.attached.values().stream()).toList());
			this.merged = known;
		}
		return known;
	}

	public WorkerRegistry workers() {
		return () -> merged().workers();
	}

	/**
	 * Return whether nodes of a role are workers, provided that they can be called and
	 * export a contract of an application.
	 */
	public static boolean works(NodeRole role) {
		return role == NodeRole.WORKER || role == NodeRole.PEER;
	}

	private record Snapshot(Node self, List<Node> nodes, List<Node> workers) {

		private static Snapshot of(Node self, Collection<Node> others) {
			List<Node> nodes = Stream.concat(Stream.of(self), others.stream()).sorted(ORDER).toList();
			return new Snapshot(self, nodes, nodes.stream().filter(Snapshot::isWorker).toList());
		}

		private static boolean isWorker(Node node) {
			return node.isCallable() && works(node.role())
					&& node.contracts().stream().anyMatch((contract) -> !contract.name().startsWith(OWN_CONTRACTS));
		}

	}

}
