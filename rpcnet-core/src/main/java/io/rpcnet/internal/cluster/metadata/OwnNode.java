package io.rpcnet.internal.cluster.metadata;

import java.time.Duration;

import io.rpcnet.cluster.NodeState;

/**
 * Changes the state of this node in the cluster. Thread-safe; no method blocks.
 */
public interface OwnNode {

	/**
	 * Publish a new state of this node. Does nothing while membership is stopped.
	 * @param state the state
	 */
	void changeState(NodeState state);

	/**
	 * Return how long a change of this node takes to reach all others.
	 * @return the time, zero when there are no others
	 */
	Duration spreadTime();

}
