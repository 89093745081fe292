package io.rpcnet.internal.page;

import org.jspecify.annotations.Nullable;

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
		return this.route.substring(0, Math.max(0, this.route.lastIndexOf('.')));
	}

}
