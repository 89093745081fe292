package io.rpcnet.internal.http;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.security.Authentications;
import io.rpcnet.internal.security.CallGate;
import io.rpcnet.internal.security.Caller;
import io.rpcnet.internal.security.DpopTokens;
import io.rpcnet.internal.security.FilterChainCallers;
import io.rpcnet.internal.security.TokenFailures;
import io.rpcnet.internal.wire.BearerToken;
import io.rpcnet.security.DpopWithoutProof;

/**
 * Identifies the callers of HTTP requests, by Spring Security's filter chain or else by
 * their bearer token.
 *
 * @param gate verifies tokens, or null without the libraries for that
 * @param chain reads the callers of a filter chain, or null without Spring Security
 */
public record HttpAuthenticator(@Nullable CallGate gate, @Nullable FilterChainCallers chain) {

	public boolean verifiesTokens() {
		return this.gate != null && this.gate.verifiesTokens();
	}

	boolean hasIssuer() {
		return this.gate != null && this.gate.hasIssuer();
	}

	/** Return the caller that a filter chain has authenticated, or none. */
	Mono<Caller> ofFilterChain(HttpExchange exchange) {
		FilterChainCallers callers = this.chain;
		return (callers != null) ? exchange.principal().mapNotNull(callers::of) : Mono.empty();
	}

	/**
	 * Check that a request does not use a DPoP-bound token as a bearer token. Not every
	 * filter chain does, and a worker cannot tell such a token from a relayed one.
	 * @param user the caller that a filter chain has authenticated, or null
	 * @throws RpcException if it does
	 */
	void requireProof(RequestHead head, @Nullable Caller user) {
		boolean accepted = this.gate != null && this.gate.dpopWithoutProof() == DpopWithoutProof.ACCEPT;
		if (!accepted && DpopTokens.isBound(unproven(head, user))) {
			throw DpopTokens.withoutProof();
		}
	}

	/**
	 * Apply {@link #requireProof} to an opaque token, whose binding only its issuer can
	 * report. {@link #requireToken} includes this check.
	 * @param user the caller that a filter chain has authenticated
	 * @return the user, or an {@link RpcException} if the token needs a proof or cannot
	 * be verified now
	 */
	Mono<Caller> requireOpaqueProof(RequestHead head, Caller user) {
		BearerToken token = unproven(head, user);
		// Unlike this class, a filter chain introspects a token with its request
		if (token == null || this.gate == null || !this.gate.introspects(token)
				|| Authentications.hasUnboundToken(user.principal(), token)) {
			return Mono.just(user);
		}
		return this.gate.authenticate(token)
			.onErrorComplete((thrown) -> thrown instanceof RpcException failure && TokenFailures.rejectsToken(failure)
					&& !DpopTokens.lacksProof(failure))
			.thenReturn(user);
	}

	/** Return the token that a request uses without a proof, or null. */
	private static @Nullable BearerToken unproven(RequestHead head, @Nullable Caller user) {
		if (head.dpop()) {
			return null;
		}
		return (head.token() != null || user == null) ? head.token() : user.token();
	}

	/** Return the authenticated caller, or an {@link RpcException}. */
	Mono<Caller> require(HttpExchange exchange) {
		return ofFilterChain(exchange).flatMap((user) -> {
			requireProof(exchange.head(), user);
			return requireOpaqueProof(exchange.head(), user);
		}).switchIfEmpty(Mono.defer(() -> requireToken(exchange)));
	}

	/** Return the caller that the bearer token identifies, or an {@link RpcException}. */
	Mono<Caller> requireToken(HttpExchange exchange) {
		BearerToken token = exchange.head().token();
		if (token == null) {
			return unauthenticated("Authentication is required: send the header 'Authorization: Bearer <token>'.");
		}
		return (this.gate != null) ? this.gate.authenticate(token)
				: unauthenticated("This node cannot verify tokens, because it lacks Spring Security's JWT support.");
	}

	private static Mono<Caller> unauthenticated(String message) {
		return Mono.error(new RpcException(RpcStatus.UNAUTHENTICATED, message));
	}

}
