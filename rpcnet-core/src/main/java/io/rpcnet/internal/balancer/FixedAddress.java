package io.rpcnet.internal.balancer;

import java.util.List;
import java.util.Map;

import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeRole;
import io.rpcnet.cluster.NodeState;

/**
 * The address of a server that exports a contract outside the cluster.
 *
 * @param address the address, as host:port
 * @param dataMimeType the payload format that a connection to it announces
 */
public record FixedAddress(String address, String dataMimeType) {

	/** Return the server as a node that is always up. Only its address is known. */
	Node toNode() {
		return new Node(this.address, this.address, NodeRole.WORKER, NodeState.UP, null, null, this.address, "",
				List.of(), 100, null, Map.of());
	}

}
