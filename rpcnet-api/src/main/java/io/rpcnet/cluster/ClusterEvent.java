package io.rpcnet.cluster;

/**
 * A change in the cluster. Events are also published to the application context: an
 * {@code @EventListener} method receives them by its parameter type, on the membership
 * thread. It must not block, because that thread also updates the list of members.
 *
 * @since 0.1.0
 */
public sealed interface ClusterEvent permits NodeJoined, NodeUpdated, NodeLeft, NodeFailed {

	/**
	 * Return the node that has changed.
	 * @return the node, as last known
	 */
	Node node();

}
