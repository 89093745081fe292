package io.rpcnet.internal.page;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.contract.RouteParts;

/**
 * A call from the form of the web UI.
 *
 * @param route the contract and the method, with a dot between them
 * @param version the version of the contract
 * @param stream whether the method returns a stream
 * @param arguments the payload, as JSON
 */
record MethodCall(String route, int version, boolean stream, @Nullable String arguments) {

	String contract() {
		return RouteParts.contract(this.route);
	}

}
