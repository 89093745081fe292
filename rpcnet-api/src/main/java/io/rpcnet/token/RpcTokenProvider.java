package io.rpcnet.token;

import reactor.core.publisher.Mono;

/**
 * Provides the token that identifies this application in its calls to other nodes.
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
	 * Return a token that is valid for some time. Called on a thread that may block.
	 * <p>
	 * The client caches the token. It calls this method again after four fifths of the
	 * remaining lifetime of a JWT, and every 20 seconds for tokens of other kinds. When a
	 * server refuses the token, it calls this method at once, but at most once a minute:
	 * return a new token then.
	 * @return a bearer token, which may be emitted on any thread; an error if there is
	 * none at the moment
	 */
	Mono<String> token();

}
