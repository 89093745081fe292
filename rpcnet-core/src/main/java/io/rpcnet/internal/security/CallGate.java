package io.rpcnet.internal.security;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcException;
import io.rpcnet.internal.call.RpcPeer;
import io.rpcnet.internal.wire.BearerToken;
import io.rpcnet.internal.wire.CallMetadata;
import io.rpcnet.security.DpopWithoutProof;

/**
 * Identifies the caller of each incoming call, and rejects calls that break a rule. A
 * call is rejected before its payload is read.
 */
public interface CallGate {

	/**
	 * Create the gate for the calls of a new connection. Called on its event loop.
	 * @param peer the peer that has connected
	 * @param token the token in SETUP, or null without one
	 * @return the gate for its calls
	 */
	Connection open(RpcPeer peer, @Nullable BearerToken token);

	/**
	 * Create the gate for a call whose caller is already authenticated. It applies the
	 * rules, and ignores the token of the request.
	 * @param caller the caller
	 * @param peer the peer that has sent the call
	 * @return the gate for the call
	 */
	Connection openFor(Caller caller, RpcPeer peer);

	/**
	 * Return whether this node can verify tokens.
	 * @return false if no issuer is configured
	 */
	boolean verifiesTokens();

	/**
	 * Return whether an invalid token also fails calls to methods that are open to any
	 * caller.
	 * @return false if there is no issuer, or only that of development mode
	 */
	default boolean hasIssuer() {
		return false;
	}

	/**
	 * Return whether a token is verified by introspection.
	 * @param token the token
	 * @return whether only {@link #authenticate} can find out what the token is bound to
	 */
	default boolean introspects(BearerToken token) {
		return false;
	}

	/**
	 * Verify the token of an HTTP request, whether or not rules are enforced.
	 * @param token the token, which must not be bound to a certificate
	 * @return the caller, on any thread; an {@link RpcException} if the token is not
	 * valid
	 */
	Mono<Caller> authenticate(BearerToken token);

	/**
	 * Return where DPoP-bound tokens are accepted without a proof.
	 * @return by default, nowhere
	 */
	default DpopWithoutProof dpopWithoutProof() {
		return DpopWithoutProof.REJECT;
	}

	/**
	 * Return the source of vouchers for the tokens that this gate accepts.
	 * @return by default, a source that rejects every token
	 */
	default VoucherSource vouchers() {
		return VoucherSource.WITHOUT_ISSUER;
	}

	/**
	 * The gate for the calls of one connection. Used on its event loop.
	 */
	interface Connection {

		/**
		 * Check a call whose caller is known already.
		 * @param request the metadata of the call
		 * @param rule the rule of the called method
		 * @return the caller, or null when the token must be verified first: see
		 * {@link #verify}
		 * @throws RpcException if the rule rejects the caller
		 */
		@Nullable Caller admit(CallMetadata request, AccessRule rule);

		/**
		 * Verify the token of a call, then check the call.
		 * @param request the metadata of the call
		 * @param rule the rule of the called method
		 * @return the caller, on the event loop; an {@link RpcException} if the token is
		 * not valid or the rule rejects the caller
		 */
		Mono<Caller> verify(CallMetadata request, AccessRule rule);

		/**
		 * Return whether the peer is a director that is trusted to report who makes the
		 * calls that it forwards.
		 * @return false by default
		 */
		default boolean isOfDirector() {
			return false;
		}

	}

}
