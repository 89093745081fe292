package io.rpcnet.internal.balancer;

import java.util.Map;

import io.rpcnet.internal.balancer.strategy.Balancing;
import io.rpcnet.internal.balancer.strategy.NodeIdentities;

/**
 * The rules by which all selectors of one {@link NodeConnections} choose nodes.
 *
 * @param balancing how calls are spread over nodes
 * @param identities which nodes a call with an identity reaches
 * @param peers which nodes may serve each contract
 */
public record SelectionRules(Balancing balancing, NodeIdentities identities, PeerIdentityPolicy peers) {

	/** Return rules that let any node serve any contract and have any identity. */
	public static SelectionRules unrestricted(Balancing balancing) {
		return new SelectionRules(balancing, NodeIdentities.UNRESERVED,
				new PeerIdentityPolicy(Map.of(), PeerIdentityPolicy.CONTRACTS));
	}

}
