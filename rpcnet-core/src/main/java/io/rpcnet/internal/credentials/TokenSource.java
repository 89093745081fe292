package io.rpcnet.internal.credentials;

import reactor.util.context.ContextView;

/**
 * Returns the token for each call of a contract. Thread-safe.
 */
@FunctionalInterface
public interface TokenSource {

	/**
	 * Return the token of a call.
	 * @param caller the caller on whose behalf the call is made
	 * @param reactor the context of the subscriber, in which a web session is loaded
	 * @return the token
	 */
	CallToken of(ResolvedCaller caller, ContextView reactor);

}
