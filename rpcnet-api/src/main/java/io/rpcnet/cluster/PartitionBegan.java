package io.rpcnet.cluster;

import java.util.List;

/**
 * This node no longer sees a majority of the nodes that
 * {@code rpcnet.cluster.expected-size} tells it to expect. Probably the network between
 * them has failed. Published to the application context.
 *
 * @param seen how many nodes of {@code rpcnet.cluster.expected-role} this node sees,
 * itself included if it is one
 * @param expected how many it would see if none had failed
 * @param missing the nodes of this role that have disappeared without leaving and were
 * not replaced, as last known; only with id, label, role and gossip address if they
 * disappeared before this node joined
 * @since 0.1.0
 */
public record PartitionBegan(int seen, int expected, List<Node> missing) {

	/**
	 * Create the event, copying the nodes.
	 */
	public PartitionBegan {
		missing = List.copyOf(missing);
	}

}
