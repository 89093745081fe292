package io.rpcnet.internal.balancer.node;

import io.rpcnet.internal.contract.RouteParts;

/**
 * A method that a node may have.
 *
 * @param route the route, {@code Contract.method}
 * @param version the version of the contract, or 0 for any
 */
public record NodeMethod(String route, int version) {

	/** Return what stands for a contract among the methods of a node that exports it. */
	static NodeMethod any(String contract) {
		return new NodeMethod(contract + ".", 0);
	}

	/** Return what stands for the contract of this method. */
	NodeMethod any() {
		return any(RouteParts.contract(this.route));
	}

}
