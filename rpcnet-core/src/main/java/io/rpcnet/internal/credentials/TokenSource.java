package io.rpcnet.internal.credentials;

import org.jspecify.annotations.Nullable;
import reactor.util.context.ContextView;

import io.rpcnet.CallerSnapshot;

/**
 * Returns the token for each call of a contract. Thread-safe.
 */
@FunctionalInterface
public interface TokenSource {

	/**
	 * Return the token of a call.
	 * @param caller the caller on whose behalf the call is made
	 * @param reactor the context of the subscriber, in which a web session is loaded
	 * @return the token, or null if the connection identifies the call
	 */
	@Nullable CallToken of(CallerSnapshot caller, ContextView reactor);

}
