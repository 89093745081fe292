package io.rpcnet.token;

import reactor.core.publisher.Mono;

/**
 * Provides the token that authenticates this application in its calls to other nodes.
 * <p>
 * A bean of this type provides the token for all calls to members of the cluster, unless
 * {@code rpcnet.client.token} configures another source. If
 * {@code rpcnet.client.token.provider}, or {@code token.provider} of a contract, names a
 * bean, that bean is used.
 *
 * @since 0.1.0
 */
@FunctionalInterface
public interface RpcTokenProvider {

	/**
	 * Return a token that remains valid long enough to be cached. Called on a thread that
	 * may block, and without the user or the context of any caller.
	 * <p>
	 * The client caches the token. It calls this method again after 80% of the remaining
	 * lifetime of a JWT. For a token without a known expiry, it calls this method every
	 * second, so replace such a token a few seconds before it expires. If each call
	 * returns a new token, the interval is 20 seconds instead.
	 * <p>
	 * If a server rejects the token, the client calls this method immediately, at most
	 * once a minute. Return a new token in that case. A Spring Cloud refresh also causes
	 * a call. After an error, the client pauses for a time that grows to ten seconds.
	 * @return a bearer token, which may be emitted on any thread; an error if no token is
	 * currently available
	 */
	Mono<String> token();

}
