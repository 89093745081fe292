package io.rpcnet.internal.cluster.metadata;

import java.util.List;

import org.springframework.util.Assert;

import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeRole;

/**
 * What a member has observed of the nodes that {@code rpcnet.cluster.expected-size}
 * counts, for nodes that join later. A member has a census only once the cluster has
 * formed.
 *
 * @param role the role of the counted nodes
 * @param size the configured number of these nodes
 * @param expected that number, less the nodes that have left gracefully
 * @param lost the nodes that have failed and were not replaced; at most
 * {@value #MAX_LOST} are kept
 * @param minority whether the member is in the minority
 */
public record Census(NodeRole role, int size, int expected, List<Node> lost, boolean minority) {

	static final int MAX_LOST = 64;

	public Census {
		Assert.isTrue(expected >= 0 && expected <= size, "'expected' must be from 0 to 'size'");
		lost = lost.stream().limit(MAX_LOST).toList();
	}

	Census withoutLost() {
		return new Census(this.role, this.size, this.expected, List.of(), this.minority);
	}

}
