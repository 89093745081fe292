package io.rpcnet.internal.forward;

import java.net.ConnectException;
import java.util.List;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.balancer.NodeConnector;
import io.rpcnet.internal.balancer.discovery.DirectorNodes;
import io.rpcnet.internal.balancer.discovery.FixedAddress;
import io.rpcnet.internal.connection.ClientConnection;
import io.rpcnet.internal.connection.RpcConnectionFactory;
import io.rpcnet.internal.credentials.CachedToken;

/**
 * Opens the right kind of connection to an address: to an attached worker, a fixed
 * address, a director or a member. Directors and members get the application's token.
 * When the token is replaced, their connections are replaced too.
 *
 * @param factory opens connections
 * @param token the application's token, or null to identify by certificate alone
 * @param verifyHostNames whether the certificates of directors must match their
 * configured host names
 * @param directors the directors that calls go to, or null if they go to members
 * @param attached the workers that are attached to this director, or null
 */
public record RoutingConnector(RpcConnectionFactory factory, @Nullable CachedToken token, boolean verifyHostNames,
		@Nullable DirectorNodes directors, @Nullable AttachedWorkers attached) implements NodeConnector {

	@Override
	public @Nullable String obstacle() {
		return (this.token != null) ? this.token.obstacle() : null;
	}

	@Override
	public Mono<ClientConnection> connect(String address, @Nullable String member, @Nullable FixedAddress fixed,
			Predicate<List<String>> trusted) {
		Mono<ClientConnection> worker = (this.attached != null) ? this.attached.connect(address) : null;
		if (worker != null) {
			return worker;
		}
		if (fixed != null) {
			return this.factory.connect(address, fixed.dataMimeType(), fixed.verifiedHost());
		}
		if (this.directors == null || !this.verifyHostNames) {
			return openWithToken(address, member, null, trusted);
		}
		String host = this.directors.host(address);
		return (host != null) ? openWithToken(address, member, host, trusted)
				: Mono.error(new ConnectException("it is no longer an address of a director"));
	}

	private Mono<ClientConnection> openWithToken(String address, @Nullable String member, @Nullable String host,
			Predicate<List<String>> trusted) {
		if (this.token == null) {
			return this.factory.connect(address, member, host, null, trusted);
		}
		return this.token.current()
			.flatMap((version) -> this.factory.connect(address, member, host, version.token(), trusted)
				.doOnNext((opened) -> replaceWith(version, opened)));
	}

	private static void replaceWith(CachedToken.Version version, ClientConnection opened) {
		version.successor()
			.asMono()
			.takeUntilOther(opened.onClose().onErrorComplete())
			.subscribe((next) -> opened.expire());
	}

}
