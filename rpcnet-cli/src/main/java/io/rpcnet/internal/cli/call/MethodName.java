package io.rpcnet.internal.cli.call;

/**
 * The two parts of a name such as {@code shop.Stock.reserve}. The CLI depends only on the
 * JDK, so it cannot use the class with which nodes split a route.
 *
 * @param contract the text before the last dot, or an empty string if there is no dot
 * @param method the rest of the text
 */
public record MethodName(String contract, String method) {

	/** Split a route, or any text that the user has entered as one. */
	public static MethodName of(String route) {
		int dot = route.lastIndexOf('.');
		return new MethodName((dot < 0) ? "" : route.substring(0, dot), route.substring(dot + 1));
	}

}
