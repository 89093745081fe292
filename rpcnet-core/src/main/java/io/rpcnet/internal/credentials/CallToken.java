package io.rpcnet.internal.credentials;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcException;
import io.rpcnet.internal.wire.BearerToken;

/**
 * The token of one call, which may not be available yet. Thread-safe.
 */
public interface CallToken {

	/**
	 * The token of an anonymous call.
	 */
	CallToken NOBODY = () -> BearerToken.NOBODY;

	/**
	 * Return a token that is available.
	 * @param token the token
	 * @return the token of a call
	 */
	static CallToken of(BearerToken token) {
		return (token == BearerToken.NOBODY) ? NOBODY : () -> token;
	}

	/**
	 * Return the token if it is available now.
	 * @return the token, or null if the caller must wait for {@link #get()}
	 */
	@Nullable BearerToken now();

	/**
	 * Return the token when it is available. By default, it is available now.
	 * @return the token, or an {@link RpcException} if there is none
	 */
	default Mono<BearerToken> get() {
		return Mono.justOrEmpty(now());
	}

}
