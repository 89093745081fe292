package io.rpcnet.internal.client;

import java.util.Objects;
import java.util.function.Supplier;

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
 * Chooses the token of an attempt: that of its call, adapted to the chosen node. Each
 * step has a form that returns at once, and a form that waits for a token.
 */
final class AttemptTokens {

	private AttemptTokens() {
	}

	/**
	 * Set the attempt's token. Return false if it needs one that is not available yet.
	 */
	static boolean tryAuthenticate(ClientCall call, Attempt attempt) {
		CallToken tokens = call.tokens();
		if (tokens != null) {
			attempt.authenticate(tokens.now());
		}
		return tokens == null || attempt.token() != null;
	}

	/** Wait for the token of the call if the attempt lacks it, and then for a node. */
	static Mono<NodeConnection> authenticate(ClientCall call, Attempt attempt, Supplier<Mono<NodeConnection>> node) {
		CallToken tokens = call.tokens();
		return (tokens == null || attempt.token() != null) ? node.get()
				: tokens.get().doOnNext(attempt::authenticate).flatMap((token) -> node.get());
	}

	/** Adapt the token to a node. Return false if that requires {@link #adapt}. */
	static boolean tryAdapt(ClientCall call, Attempt attempt, NodeConnection connection) {
		return tryAddToken(call, attempt, connection) && tryWithholdToken(call, attempt, connection);
	}

	/** Adapt the token to a node, and emit the node afterwards. */
	static Mono<NodeConnection> adapt(ClientCall call, Attempt attempt, Mono<NodeConnection> node) {
		return node.flatMap((connection) -> addToken(call, attempt, connection))
			.flatMap((connection) -> withholdToken(call, attempt, connection));
	}

	/**
	 * Add the application's token if the connection lacks it, or remove a token that the
	 * node must not get. Return false if it is not available yet.
	 */
	private static boolean tryAddToken(ClientCall call, Attempt attempt, NodeConnection connection) {
		if (call.clientMethod().withholdsToken(connection.serverNames())) {
			// Without any token, a relayed call would get this application's identity
			attempt.authenticate((call.tokens() != null) ? BearerToken.NOBODY : null);
			return true;
		}
		CallToken own = missingToken(call, attempt);
		if (own == null || !connection.lacksToken()) {
			return true;
		}
		attempt.authenticate(own.now());
		return attempt.token() != null;
	}

	private static Mono<NodeConnection> addToken(ClientCall call, Attempt attempt, NodeConnection connection) {
		return tryAddToken(call, attempt, connection) ? Mono.just(connection)
				: Objects.requireNonNull(missingToken(call, attempt))
					.get()
					.doOnNext(attempt::authenticate)
					.thenReturn(connection);
	}

	/** Return the application's token, if the attempt relies on that of a connection. */
	private static @Nullable CallToken missingToken(ClientCall call, Attempt attempt) {
		return (attempt.token() == null) ? call.clientMethod().ownToken() : null;
	}

	/**
	 * Replace the attempt's token by a voucher if the node must not get the token. Return
	 * false if the token has to be verified first.
	 */
	private static boolean tryWithholdToken(ClientCall call, Attempt attempt, NodeConnection connection) {
		VoucherSource vouchers = call.clientMethod().vouchers();
		BearerToken token = attempt.token();
		if (vouchers == null || token == null || token.length() == 0
				|| !AttachedMembers.isAttached(connection.node())) {
			return true;
		}
		String voucher = vouchers.now(token);
		if (voucher != null) {
			attempt.vouch(voucher);
		}
		return voucher != null;
	}

	private static Mono<NodeConnection> withholdToken(ClientCall call, Attempt attempt, NodeConnection connection) {
		if (tryWithholdToken(call, attempt, connection)) {
			return Mono.just(connection);
		}
		return Objects.requireNonNull(call.clientMethod().vouchers())
			.get(Objects.requireNonNull(attempt.token()))
			.single()
			.doOnNext(attempt::vouch)
			.thenReturn(connection);
	}

	// The node may have reconnected with another certificate since it was chosen
	static boolean hasTokenFor(ClientCall call, Attempt attempt, ClientConnection socket) {
		if (call.clientMethod().withholdsToken(socket.serverNames())) {
			return attempt.token() == null || attempt.token() == BearerToken.NOBODY;
		}
		return missingToken(call, attempt) == null || !socket.lacksToken();
	}

}
