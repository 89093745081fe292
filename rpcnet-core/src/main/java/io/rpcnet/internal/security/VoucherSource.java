package io.rpcnet.internal.security;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcStatus;
import io.rpcnet.internal.wire.BearerToken;
import io.rpcnet.internal.wire.Voucher;

/**
 * Verifies tokens that must not leave this node, and returns the {@link Voucher} to send
 * instead. Thread-safe; no method blocks.
 */
public interface VoucherSource {

	/**
	 * Rejects every token.
	 */
	VoucherSource WITHOUT_ISSUER = (token) -> Voucher
		.rejected(RpcStatus.UNAUTHENTICATED,
				"The director withholds tokens from attached workers, but cannot verify "
						+ "them: set 'spring.security.oauth2.resourceserver.jwt.issuer-uri' on the director.")
		.encode();

	/**
	 * Return the voucher of a token if it is available now.
	 * @return the encoded voucher, or null if the caller must wait for {@link #get}
	 */
	@Nullable String now(BearerToken token);

	/**
	 * Return the voucher of a token when it is available. By default, it is available
	 * now.
	 * @return the encoded voucher, also if the token is rejected, on any thread
	 */
	default Mono<String> get(BearerToken token) {
		return Mono.justOrEmpty(now(token));
	}

}
