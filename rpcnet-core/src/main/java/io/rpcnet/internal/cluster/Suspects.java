package io.rpcnet.internal.cluster;

import java.util.List;

import io.rpcnet.cluster.Node;

/**
 * Members that are suspected of having failed, because they did not respond in time. They
 * stay members until they refute the suspicion or are removed. Thread-safe; no method
 * blocks.
 */
public interface Suspects {

	/**
	 * Return the members that are suspected now.
	 */
	List<Node> suspected();

	/**
	 * Return how often this node or another one suspected a member since membership has
	 * started.
	 */
	long suspicions();

	/**
	 * Return how often a suspected member has refuted the suspicion.
	 */
	long refutations();

}
