package io.rpcnet.internal.balancer;

import java.util.List;
import java.util.function.Predicate;

import io.rsocket.RSocket;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.connection.RpcConnectionFactory;
import io.rpcnet.internal.credentials.CachedToken;

/**
 * Connects to members of the cluster with the application's own token. When the token is
 * replaced, the connection is replaced too.
 *
 * @param factory opens connections
 * @param token the application's token, or null to identify by certificate alone
 */
public record MemberConnector(RpcConnectionFactory factory, @Nullable CachedToken token) {

	/**
	 * Connect to a node.
	 * @param member the id that it must have, or null for any
	 * @param verifiedHost the name that its certificate must be for, or null for any
	 * @param trusted decides by the names in its certificate whether it may get the token
	 */
	public Mono<RSocket> connect(String address, @Nullable String member, @Nullable String verifiedHost,
			Predicate<List<String>> trusted) {
		return (this.token == null) ? this.factory.connect(address, member, verifiedHost, null, trusted)
				: this.token.current()
					.flatMap((version) -> this.factory.connect(address, member, verifiedHost, version.token(), trusted)
						.doOnNext((opened) -> replaceWith(version, opened)));
	}

	private static void replaceWith(CachedToken.Version version, RSocket opened) {
		version.successor()
			.asMono()
			.takeUntilOther(opened.onClose().onErrorComplete())
			.subscribe((next) -> RpcConnectionFactory.expire(opened));
	}

}
