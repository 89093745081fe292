package io.rpcnet.internal.balancer;

import java.util.List;

import io.rpcnet.cluster.Node;

/**
 * The connections of this application to the nodes that it calls. Thread-safe, never
 * blocks.
 */
public interface ClientConnections {

	/**
	 * Return all connections, whether they are open at the moment or not.
	 * @return an immutable list, sorted by the label of the node
	 */
	List<Connection> all();

	/**
	 * The present state of a connection.
	 *
	 * @param node the node, as it last described itself; for a fixed address of a
	 * contract, only the address is known
	 * @param connected whether calls may be sent over the connection
	 * @param inFlight the number of calls over the connection that have not ended
	 * @param retired whether the connection is closed after its last call, because the
	 * node drains or is gone
	 * @param ready whether the node has last reported that it is ready
	 * @param latency the latency of the node, relative to the mean of all nodes
	 * @param cost 1 for a node that is idle and sound, and more the busier, slower or
	 * less reliable it is
	 */
	record Connection(Node node, boolean connected, int inFlight, boolean retired, boolean ready, double latency,
			double cost) {

	}

}
