package io.rpcnet.client;

/**
 * Where an outgoing call finds the caller on whose behalf it is made: the token to relay,
 * and the values of {@link io.rpcnet.RpcCallLocal} beans.
 *
 * @since 0.1.0
 */
public enum RelayFrom {

	/**
	 * In the Reactor context, and otherwise on the thread that makes the call. If callers
	 * share a sink, a future or a list of callbacks, that thread may be working for
	 * another caller. Of all context arguments, only one from
	 * {@link io.rpcnet.RpcContext#capture()} overrides the thread.
	 */
	THREAD,

	/**
	 * Only in a context that the application passes on, and never on the thread:
	 * <ul>
	 * <li>an {@link io.rpcnet.RpcContext} argument that is the context of an incoming
	 * call, is derived from one, or comes from
	 * {@link io.rpcnet.RpcContext#capture()}</li>
	 * <li>the Reactor context of a handler, or that of a request on WebFlux as its
	 * filters have left it</li>
	 * <li>a Reactor context written with {@link io.rpcnet.RpcContext#putInto}</li>
	 * </ul>
	 * If only the thread has a token or a value, the call fails with an
	 * {@link IllegalStateException}. If nothing has one, the call is anonymous.
	 */
	EXPLICIT

}
