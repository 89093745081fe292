package io.rpcnet.internal.jwt;

import java.security.cert.X509Certificate;

import org.jspecify.annotations.Nullable;
import org.springframework.security.oauth2.jwt.Jwt;
import reactor.core.publisher.Mono;

/**
 * Verifies tokens.
 */
@FunctionalInterface
public interface TokenDecoder {

	/**
	 * Verify a token. Called on a thread that may block.
	 * @param token the token
	 * @param certificate the verified certificate of the connection, or null without one
	 * @return the content of the token; a {@code JwtException} if it is not valid or
	 * cannot be verified now
	 */
	Mono<Jwt> decode(String token, @Nullable X509Certificate certificate);

}
