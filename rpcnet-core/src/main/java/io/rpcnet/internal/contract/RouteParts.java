package io.rpcnet.internal.contract;

/**
 * Splits a route at its last dot, because only the name of a contract may contain dots.
 * Accepts any text, since the route of a request comes from the network.
 */
public final class RouteParts {

	private RouteParts() {
	}

	/** Return the name of the contract, which is empty if the route has no dot. */
	public static String contract(String route) {
		return route.substring(0, Math.max(0, route.lastIndexOf('.')));
	}

	/** Return the name of the method, which is the whole route if it has no dot. */
	public static String method(String route) {
		return route.substring(route.lastIndexOf('.') + 1);
	}

}
