package io.rpcnet.internal.client;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.balancer.node.Attempt;
import io.rpcnet.internal.balancer.node.NodeConnection;
import io.rpcnet.internal.cluster.AttachedMembers;
import io.rpcnet.internal.connection.ClientConnection;
import io.rpcnet.internal.credentials.CallToken;
import io.rpcnet.internal.security.VoucherSource;
import io.rpcnet.internal.wire.BearerToken;

/**
 * Chooses the token of an attempt: that of its call, adapted to the chosen node.
 */
final class AttemptTokens {

	private AttemptTokens() {
	}

	/**
	 * Give an attempt its token, as far as that needs no waiting.
	 * @param node the chosen node, or null for the token of the call only
	 * @return null if the attempt is ready, or else a step after which to call this again
	 */
	static @Nullable Mono<?> prepare(ClientCall call, Attempt attempt, @Nullable NodeConnection node) {
		Mono<?> step = take(call.tokens(), attempt);
		if (step != null || node == null) {
			return step;
		}
		if (call.clientMethod().withholdsToken(node.serverNames())) {
			// Without any token, a relayed call would get this application's identity
			attempt.authenticate((call.tokens() != null) ? BearerToken.NOBODY : null);
			return null;
		}
		CallToken own = missingToken(call, attempt);
		step = (own != null && node.lacksToken()) ? take(own, attempt) : null;
		return (step != null) ? step : vouch(call.clientMethod().vouchers(), attempt, node);
	}

	private static @Nullable Mono<?> take(@Nullable CallToken source, Attempt attempt) {
		if (source == null || attempt.token() != null) {
			return null;
		}
		attempt.authenticate(source.now());
		return (attempt.token() != null) ? null : Mono.defer(source::get).doOnNext(attempt::authenticate);
	}

	/** Replace the token by a voucher if the node must not get the token. */
	private static @Nullable Mono<?> vouch(@Nullable VoucherSource vouchers, Attempt attempt, NodeConnection node) {
		BearerToken token = attempt.token();
		if (vouchers == null || token == null || token.length() == 0 || !AttachedMembers.isAttached(node.node())) {
			return null;
		}
		String voucher = vouchers.now(token);
		if (voucher == null) {
			return Mono.defer(() -> vouchers.get(token)).doOnNext(attempt::vouch);
		}
		attempt.vouch(voucher);
		return null;
	}

	/** Return the application's token, if the attempt relies on that of a connection. */
	private static @Nullable CallToken missingToken(ClientCall call, Attempt attempt) {
		return (attempt.token() == null) ? call.clientMethod().ownToken() : null;
	}

	// The node may have reconnected with another certificate since it was chosen
	static boolean hasTokenFor(ClientCall call, Attempt attempt, ClientConnection socket) {
		if (call.clientMethod().withholdsToken(socket.serverNames())) {
			return attempt.token() == null || attempt.token() == BearerToken.NOBODY;
		}
		return missingToken(call, attempt) == null || !socket.lacksToken();
	}

}
