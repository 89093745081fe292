package io.rpcnet.internal.security;

import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcException;
import io.rpcnet.internal.thread.BlockingSteps;
import io.rpcnet.internal.wire.BearerToken;

/**
 * Verifies the tokens that {@link TokenCallers} has not cached.
 */
public interface TokenVerifier extends AutoCloseable {

	/**
	 * Verify a token without blocking the calling thread.
	 * @param certificate the verified certificate of the connection, or null without one
	 * @return the result, on any thread; none if the application has rejected the token;
	 * an {@link RpcException}, or the failure of a JWT decoder
	 */
	Mono<Result> verify(BearerToken token, @Nullable X509Certificate certificate, Purpose purpose);

	/** Return whether a token is verified by introspection. */
	default boolean introspects(BearerToken token) {
		return false;
	}

	/** Return whether permissions come from the default claims of JWTs. */
	boolean readsDefaultClaims();

	/**
	 * Return whether more than an issuer's keys and standard claims decide on a caller.
	 */
	default boolean isCustomized() {
		return true;
	}

	@Override
	void close();

	/** Why a token is verified. A verifier may reserve capacity for each purpose. */
	enum Purpose {

		/** An RPC call has an unknown token. */
		RPC,

		/** A request to the HTTP gateway has an unknown token. */
		HTTP,

		/** A token that was valid is due to be verified again. */
		RECHECK

	}

	/**
	 * A valid token.
	 *
	 * @param caller its caller
	 * @param claims its verified claims, which may bind it to a key or a certificate
	 * @param headers its headers, if it has any
	 * @param expiresAt when it expires, or null if the issuer has not set a time
	 * @param recheckAt when it must be verified again, in milliseconds since 1970
	 * @param check identifies the caller of each further call until then, or null if
	 * calls may share this caller
	 */
	record Result(VerifiedToken caller, Map<String, Object> claims, Map<String, Object> headers,
			@Nullable Instant expiresAt, long recheckAt, @Nullable CallCheck check) {

	}

	/** Runs the application's own beans for one call, as a filter chain does. */
	@FunctionalInterface
	interface CallCheck {

		/**
		 * Identify the caller without blocking the calling thread.
		 * @param certificate the verified certificate of the connection, or null
		 * @param threads runs the beans
		 * @return the caller, or a failure as for {@link TokenVerifier#verify}
		 */
		Mono<VerifiedToken> run(@Nullable X509Certificate certificate, BlockingSteps threads);

	}

}
