package io.rpcnet.internal.readiness;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.rpcnet.cluster.ClusterEvent;
import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeFailed;
import io.rpcnet.cluster.NodeJoined;
import io.rpcnet.cluster.NodeLeft;
import io.rpcnet.internal.cluster.metadata.Census;
import io.rpcnet.internal.log.Printable;

/**
 * Tracks how many nodes of the expected role should be present, and which are lost. A
 * node that has left gracefully is not expected until it returns or is replaced. A lost
 * node is forgotten when it returns, or when its place is needed for a present one. Not
 * thread-safe.
 */
final class ExpectedNodes {

	private final int size;

	// The oldest first
	private final List<Loss> lost = new ArrayList<>();

	private int expected;

	/** How many nodes this node has seen leave that have not been replaced. */
	private int leavers;

	ExpectedNodes(int size) {
		this.size = size;
		this.expected = size;
	}

	int count() {
		return this.expected;
	}

	List<Loss> losses() {
		return List.copyOf(this.lost);
	}

	List<Node> lost() {
		return this.lost.stream().map(Loss::node).toList();
	}

	/**
	 * Apply an event about a node of the expected role.
	 * @param present the nodes of this role that are present after the event
	 */
	void changed(ClusterEvent event, List<Node> present) {
		Node node = event.node();
		if (event instanceof NodeFailed) {
			this.lost.add(new Loss(node, Instant.now().truncatedTo(ChronoUnit.SECONDS)));
			// A successor at the same address is already present, and its event follows
			settle((int) present.stream().filter((other) -> !hasSameAddress(other, node)).count());
			return;
		}
		if (event instanceof NodeLeft) {
			this.expected--;
			this.leavers++;
		}
		else if (event instanceof NodeJoined && !this.lost.removeIf((loss) -> isSame(loss.node, node))
				&& this.leavers > 0) {
			this.expected++;
			this.leavers--;
		}
		settle(present.size());
	}

	/**
	 * Account for absent nodes with the census of another member. It never overrides what
	 * this node has observed: present and lost nodes stay expected.
	 * @param present the nodes of the expected role that are present
	 */
	void learn(Census census, List<Node> present) {
		for (Node node : census.lost()) {
			if (present.size() + this.lost.size() < this.expected
					&& Stream.concat(present.stream(), lost().stream()).noneMatch((known) -> isSame(known, node))) {
				this.lost.add(new Loss(node, null));
			}
		}
		this.expected = Math.min(this.expected, census.expected());
		settle(present.size());
	}

	private void settle(int present) {
		int replaced = this.lost.size() - Math.max(0, this.size - present);
		this.lost.subList(0, Math.max(0, replaced)).clear();
		this.expected = Math.min(this.size, Math.max(this.expected, present + this.lost.size()));
		this.leavers = Math.min(this.leavers, this.size - this.expected);
	}

	// A process that was restarted has a new id
	private static boolean isSame(Node one, Node other) {
		return one.id().equals(other.id()) || one.label().equals(other.label()) || hasSameAddress(one, other);
	}

	private static boolean hasSameAddress(Node one, Node other) {
		return !one.gossipAddress().isEmpty() && one.gossipAddress().equals(other.gossipAddress());
	}

	/**
	 * A node that has failed.
	 *
	 * @param node the node, as last known
	 * @param time when this node lost it, or null if another member reported the loss
	 */
	record Loss(Node node, @Nullable Instant time) {

		String describe() {
			return "%s since %s".formatted(Printable.text(this.node.label()),
					(this.time != null) ? this.time : "before this node joined");
		}

	}

}
