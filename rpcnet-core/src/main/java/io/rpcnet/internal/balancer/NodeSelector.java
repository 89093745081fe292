package io.rpcnet.internal.balancer;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.balancer.node.NodeConnection;

/**
 * Finds the node for each call of one contract. Thread-safe.
 */
public interface NodeSelector {

	/** Return the selector of the contract's nodes in this region. */
	LoadBalancingSelector workers();

	/**
	 * Return whether a call may go to another node than the one that is chosen first.
	 * @return true by default
	 */
	default boolean hasChoice() {
		return true;
	}

	/**
	 * Choose a node without waiting.
	 * @param tags the tags that it must have
	 * @param rejecting the ids of the nodes that have rejected the call
	 * @param affinity the key whose node is preferred, or null for any node
	 * @return its connection, or null when no such node is connected
	 */
	default @Nullable NodeConnection pick(Map<String, String> tags, Set<String> rejecting, @Nullable String affinity) {
		return pick(tags, rejecting, Set.of(), affinity);
	}

	/**
	 * Choose a node without waiting, and one that has failed the call only if there is no
	 * other.
	 * @param tags the tags that it must have
	 * @param rejecting the ids of the nodes that have rejected the call
	 * @param failing the ids of the nodes that have failed it
	 * @param affinity the key whose node is preferred, or null for any node
	 * @return its connection, or null when no such node is connected
	 */
	@Nullable NodeConnection pick(Map<String, String> tags, Set<String> rejecting, Set<String> failing,
			@Nullable String affinity);

	/**
	 * Choose a node that is known to be responsive.
	 * @param tags the tags that it must have
	 * @param avoided the ids of the nodes that must not be chosen
	 * @return its connection, or null when no such node is connected
	 */
	@Nullable NodeConnection pickResponsive(Map<String, String> tags, Set<String> avoided);

	/**
	 * Choose a responsive node of this region that has not been ready yet.
	 * @param tags the tags that it must have
	 * @param avoided the ids of the nodes that must not be chosen
	 * @param affinity the key whose node is preferred, or null for any node
	 * @return its connection, or null when no such node is connected
	 */
	default @Nullable NodeConnection pickStarting(Map<String, String> tags, Set<String> avoided,
			@Nullable String affinity) {
		List<NodeConnection> all = workers().candidates().all();
		if (all.stream().noneMatch(NodeConnection::isStarting)) {
			return null;
		}
		Set<String> excluded = new HashSet<>(avoided);
		all.stream().filter((node) -> !node.isStarting()).forEach((node) -> excluded.add(node.node().id()));
		NodeConnection chosen = pick(tags, excluded, affinity);
		return (chosen != null && chosen.region() == null && chosen.isStarting() && chosen.isResponsive()) ? chosen
				: null;
	}

	/**
	 * Choose a node, and wait for one if there is none.
	 * @param tags the tags that it must have
	 * @param rejecting the ids of the nodes that have rejected the call
	 * @param affinity the key whose node is preferred, or null for any node
	 * @return its connection, or an error with UNAVAILABLE or UNIMPLEMENTED
	 */
	Mono<NodeConnection> pickOrWait(Map<String, String> tags, Set<String> rejecting, @Nullable String affinity);

	/**
	 * Record that a node has rejected a call because it does not have the method.
	 * @param called the node that has responded
	 * @return completes as soon as it is known which node can take the call instead
	 */
	default Mono<Void> methodMissing(NodeConnection called) {
		return Mono.empty();
	}

	/**
	 * Explain why there was no node for a call that has ended while it waited.
	 * @param tags the tags that the node must have
	 * @return one or more sentences
	 */
	default String missing(Map<String, String> tags) {
		return workers().missing(tags);
	}

}
