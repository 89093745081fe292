package io.rpcnet.internal.credentials;

import reactor.util.context.ContextView;

/**
 * Returns the token for each call of a contract. Thread-safe.
 */
@FunctionalInterface
public interface TokenSource {

	/**
	 * Return the token of a call. Called on the thread that subscribes to the call,
	 * because later steps may run on other threads.
	 * @param reactor the context of the subscriber
	 * @return the token
	 */
	CallToken of(ContextView reactor);

}
