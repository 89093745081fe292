package io.rpcnet.internal.credentials;

import org.jspecify.annotations.Nullable;
import reactor.util.context.ContextView;

import io.rpcnet.RpcContext;

/**
 * Returns the token for each call of a contract. Thread-safe.
 */
@FunctionalInterface
public interface TokenSource {

	/**
	 * Return the token of a call. Called on the thread that subscribes to the call,
	 * because later steps may run on other threads.
	 * @param caller the incoming or captured context on whose behalf the call is made, or
	 * null
	 * @param reactor the context of the subscriber
	 * @return the token
	 */
	CallToken of(@Nullable RpcContext caller, ContextView reactor);

}
