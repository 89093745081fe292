package io.rpcnet.internal.forward;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.rpcnet.cluster.ClusterEvent;
import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeContract;
import io.rpcnet.cluster.NodeFailed;
import io.rpcnet.cluster.NodeLeft;

/**
 * Lets a director follow the contracts that other nodes export, and forget those that no
 * node exports or calls any more, so that workers cannot fill its memory. Thread-safe.
 */
final class FollowedContracts {

	/** How long a contract without workers is kept after a call, at least. */
	private static final Duration KEPT = Duration.ofMinutes(10);

	/** The most contracts without workers that are kept with their metrics. */
	private static final int MAX_KEPT = 256;

	/** The most forgotten contracts whose calls still wait for a worker. */
	private static final int MAX_REMEMBERED = 4096;

	private final ForwardingClient client;

	private final Predicate<String> forwarded;

	private final Set<String> permanent;

	/** The forwarded contracts of each node, by its id. */
	private final Map<String, Set<String>> exports = new HashMap<>();

	/** How many nodes export each contract. */
	private final Map<String, Integer> exporters = new HashMap<>();

	/** Contracts without workers, the oldest first, each with the token of its timer. */
	private final Map<String, Object> kept = new LinkedHashMap<>();

	/** The names of forgotten contracts, the oldest first. */
	private final Set<String> remembered = new LinkedHashSet<>();

	/**
	 * Create the list, and follow the permanent contracts.
	 * @param forwarded selects which contracts may be forwarded
	 * @param permanent the contracts that are followed even if no node exports them
	 */
	FollowedContracts(ForwardingClient client, Predicate<String> forwarded, Set<String> permanent) {
		this.client = client;
		this.forwarded = forwarded;
		this.permanent = permanent;
		permanent.forEach(client::follow);
	}

	/** Follow what the other nodes export, now and in the future. */
	synchronized void follow(ClusterMembership membership) {
		membership.addListener((event) -> changed(event, membership));
		String self = membership.self().id();
		membership.nodes()
			.all()
			.stream()
			.filter((node) -> !node.id().equals(self))
			.forEach((node) -> update(node.id(), forwardedBy(node)));
	}

	private synchronized void changed(ClusterEvent event, ClusterMembership membership) {
		Node node = event.node();
		if (!node.id().equals(membership.self().id())) {
			update(node.id(),
					(event instanceof NodeLeft || event instanceof NodeFailed) ? Set.of() : forwardedBy(node));
		}
	}

	private Set<String> forwardedBy(Node node) {
		return node.contracts().stream().map(NodeContract::name).filter(this.forwarded).collect(Collectors.toSet());
	}

	private void update(String id, Set<String> now) {
		Set<String> before = now.isEmpty() ? this.exports.remove(id) : this.exports.put(id, now);
		now.forEach(this::add);
		if (before != null) {
			before.forEach(this::remove);
		}
	}

	private void add(String contract) {
		if (this.exporters.merge(contract, 1, Integer::sum) == 1) {
			this.kept.remove(contract);
			this.remembered.remove(contract);
			this.client.follow(contract);
		}
	}

	private void remove(String contract) {
		Integer left = this.exporters.computeIfPresent(contract, (name, count) -> (count > 1) ? count - 1 : null);
		if (left == null && !this.permanent.contains(contract)) {
			keepIfUsed(contract);
		}
	}

	private void keepIfUsed(String contract) {
		if (this.client.getAndClearUsed(contract)) {
			keep(contract);
		}
		else {
			forget(contract);
		}
	}

	private void keep(String contract) {
		Object timer = new Object();
		this.kept.put(contract, timer);
		this.client.schedule(() -> expire(contract, timer), KEPT);
		if (this.kept.size() > MAX_KEPT) {
			forget(this.kept.keySet().iterator().next());
		}
	}

	private synchronized void expire(String contract, Object timer) {
		if (this.kept.remove(contract, timer)) {
			keepIfUsed(contract);
		}
	}

	private void forget(String contract) {
		this.kept.remove(contract);
		this.client.forget(contract);
		this.remembered.add(contract);
		if (this.remembered.size() > MAX_REMEMBERED) {
			this.remembered.remove(this.remembered.iterator().next());
		}
	}

	/**
	 * Follow a forgotten contract again, because it is called. Its worker may only be
	 * restarting.
	 * @return whether the contract is followed now
	 */
	synchronized boolean recall(String contract) {
		if (this.remembered.remove(contract)) {
			followForNow(contract);
		}
		return this.client.follows(contract);
	}

	/** Follow a contract that no other node exports, as long as it is called. */
	synchronized void followForNow(String contract) {
		if (!this.client.follows(contract)) {
			this.client.follow(contract);
			keep(contract);
		}
	}

}
