package io.rpcnet.internal.jwt;

import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.text.ParseException;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;

import com.nimbusds.jwt.SignedJWT;
import org.jspecify.annotations.Nullable;
import org.springframework.security.oauth2.jwt.Jwt;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.wire.BearerToken;
import io.rpcnet.internal.wire.MissingKeysException;

/**
 * Pauses a decoder that cannot fetch a key, because Spring Security's decoders would ask
 * the issuer again for each token. Only the tokens that need the same key fail meanwhile:
 * the decoder may have other keys, and other issuers. Thread-safe.
 */
public final class PausingDecoder implements TokenDecoder {

	private final TokenDecoder decoder;

	private final Function<Throwable, Optional<MissingKeysException>> missingKeys;

	private final LongSupplier clock;

	private final RecentFailures<MissingKeysException> failures = new RecentFailures<>();

	/**
	 * Create a decoder.
	 * @param missingKeys describes a failure if it is about the keys
	 * @param clock returns the time in milliseconds since 1970
	 */
	public PausingDecoder(TokenDecoder decoder, Function<Throwable, Optional<MissingKeysException>> missingKeys,
			LongSupplier clock) {
		this.decoder = decoder;
		this.missingKeys = missingKeys;
		this.clock = clock;
	}

	@Override
	public Mono<Jwt> decode(String token, @Nullable X509Certificate certificate) {
		long now = this.clock.getAsLong();
		MissingKeysException recent = this.failures.hasAny(now) ? this.failures.find(keyOf(token), now) : null;
		if (recent != null) {
			return Mono.error(recent);
		}
		return Mono.defer(() -> this.decoder.decode(token, certificate))
			.doOnError((failure) -> this.missingKeys.apply(failure)
				.ifPresent((missing) -> this.failures.addOutage(keyOf(token), missing, this.clock.getAsLong())));
	}

	// The whole header selects the key, so a forged token cannot pause one that is known
	private static ByteBuffer keyOf(String token) {
		try {
			SignedJWT parsed = SignedJWT.parse(token);
			return BearerToken.of(parsed.getParsedParts()[0] + " " + parsed.getJWTClaimsSet().getIssuer()).sha256();
		}
		catch (ParseException | RuntimeException ex) {
			return BearerToken.of(token).sha256();
		}
	}

}
