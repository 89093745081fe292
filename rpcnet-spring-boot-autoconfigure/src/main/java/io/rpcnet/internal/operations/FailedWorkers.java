package io.rpcnet.internal.operations;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

import io.rpcnet.cluster.ClusterEvent;
import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeFailed;
import io.rpcnet.cluster.NodeJoined;
import io.rpcnet.cluster.NodeRole;

/**
 * Remembers workers that failed recently and have not come back. A worker has come back
 * when a node joins with its address or its label. If several workers share a label, each
 * node that joins replaces one of them.
 */
public final class FailedWorkers {

	static final Duration REMEMBERED = Duration.ofMinutes(10);

	/**
	 * A worker may have restarted before this node notices the failure, which takes less
	 * than a minute in the largest cluster.
	 */
	private static final Duration NOTICED = Duration.ofMinutes(1);

	private final InstantSource clock;

	private final Deque<Change> failed = new ArrayDeque<>();

	private final Deque<Change> joined = new ArrayDeque<>();

	public FailedWorkers(InstantSource clock) {
		this.clock = clock;
	}

	/**
	 * Return the missing workers.
	 * @return each with the time at which this node noticed, oldest first
	 */
	synchronized List<Change> all() {
		forget();
		return List.copyOf(this.failed);
	}

	public synchronized void changed(ClusterEvent event) {
		forget();
		Node node = event.node();
		if (event instanceof NodeJoined) {
			match(node, this.failed, this.joined);
		}
		else if (event instanceof NodeFailed) {
			this.joined.removeIf((change) -> change.node().id().equals(node.id()));
			if (isWorker(node)) {
				match(node, this.joined, this.failed);
			}
		}
	}

	private void forget() {
		Instant now = this.clock.instant();
		forget(this.failed, now.minus(REMEMBERED));
		forget(this.joined, now.minus(NOTICED));
	}

	private static void forget(Deque<Change> changes, Instant before) {
		while (!changes.isEmpty() && changes.element().time().isBefore(before)) {
			changes.remove();
		}
	}

	private static boolean isWorker(Node node) {
		return (node.role() == NodeRole.WORKER || node.role() == NodeRole.PEER) && !node.contracts().isEmpty();
	}

	private void match(Node node, Deque<Change> counterparts, Deque<Change> unmatched) {
		Optional<Change> found = find(counterparts,
				(other) -> !other.gossipAddress().isEmpty() && other.gossipAddress().equals(node.gossipAddress()))
			.or(() -> find(counterparts, (other) -> other.label().equals(node.label())));
		if (found.isPresent()) {
			counterparts.remove(found.get());
		}
		else {
			unmatched.add(new Change(node, this.clock.instant()));
		}
	}

	private static Optional<Change> find(Deque<Change> changes, Predicate<Node> condition) {
		return changes.stream().filter((change) -> condition.test(change.node())).findFirst();
	}

	/**
	 * A node that joined or failed.
	 *
	 * @param node the node, as it last described itself
	 * @param time when this node noticed
	 */
	record Change(Node node, Instant time) {

	}

}
