package io.rpcnet.internal.jwt;

import java.security.PublicKey;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.springframework.security.oauth2.core.OAuth2TokenValidator;
import org.springframework.security.oauth2.jwt.BadJwtException;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.ReactiveJwtDecoder;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.settings.JwtProperties;

/**
 * Chooses the decoder that verifies tokens, so that RPC accepts the same tokens as the
 * application's HTTP endpoints.
 * <p>
 * The decoder that Boot makes from the properties is replaced by one with the same
 * properties and customizers. Boot's decoder rejects access tokens of the type
 * {@code at+jwt}, needs a servlet request for tokens that are bound to a certificate, and
 * loses the issuer's keys when the issuer cannot be reached for some minutes.
 *
 * @param own the application's blocking or reactive decoder, or null
 * @param customizers returns its customizers of Boot's decoder
 * @param http how its HTTP endpoints treat tokens
 */
public record TokenDecoders(@Nullable Object own, Supplier<DecoderCustomizers> customizers, HttpTokens http) {

	/** The name of {@link LocalIssuer} in messages. */
	public static final String DEVELOPMENT = "development mode";

	private static final String OWN = "the application's own decoder";

	/**
	 * Find out which tokens are accepted: those of the application's own decoder, else
	 * those of the issuer in the properties, else those of development mode.
	 * @param settings the properties of the issuer
	 * @param local the issuer of development mode, or null without it
	 * @return the accepted tokens, or null when no token can be verified
	 */
	public @Nullable Accepted find(JwtProperties settings, @Nullable LocalIssuer local) {
		if (this.own instanceof JwtDecoder blocking) {
			return new Accepted(OWN, (validators) -> new ApplicationDecoder(blocking));
		}
		if (this.own instanceof ReactiveJwtDecoder reactive) {
			return new Accepted(OWN, (validators) -> (token, certificate) -> reactive.decode(token));
		}
		String issuer = settings.issuer();
		if (issuer != null) {
			return new Accepted(issuer, (validators) -> ofSettings(withAlgorithmsOfHttp(settings), validators));
		}
		return (local != null) ? new Accepted(DEVELOPMENT,
				(validators) -> (token, certificate) -> Mono.fromCallable(() -> decode(token, local))) : null;
	}

	// Unless it discovers the keys from an issuer, Boot's decoder defaults to RS256
	private JwtProperties withAlgorithmsOfHttp(JwtProperties settings) {
		boolean discovers = settings.issuerUri() != null && settings.jwkSetUri() == null;
		return (this.http.decodesBySettings() && !discovers && settings.jwsAlgorithms().isEmpty())
				? settings.withAlgorithm("RS256") : settings;
	}

	private TokenDecoder ofSettings(JwtProperties settings, List<OAuth2TokenValidator<Jwt>> validators) {
		OAuth2TokenValidator<Jwt> checks = TokenChecks.of(settings.issuerUri(), settings.audiences(), validators);
		if (!settings.hasAddress() && settings.publicKeyLocation() != null) {
			return IssuerDecoder.ofFile(settings, settings.publicKeyLocation(), checks);
		}
		DecoderCustomizers customizers = this.customizers.get();
		return (this.http.reactive() && !customizers.beans().isEmpty())
				? CustomizedReactiveDecoder.decoder(settings, checks, customizers)
				: IssuerDecoder.ofAddress(settings, checks, customizers);
	}

	private static Jwt decode(String token, LocalIssuer issuer) {
		PublicKey key = issuer.key().get();
		if (key == null) {
			throw new BadJwtException("Development mode has not issued any token");
		}
		return IssuerDecoder.decoder(key, issuer.name()).decode(token);
	}

	/**
	 * The tokens that this node accepts.
	 *
	 * @param issuer where they come from, for messages
	 * @param decoder creates their decoder, which also runs the given validators of the
	 * application
	 */
	public record Accepted(String issuer, Function<List<OAuth2TokenValidator<Jwt>>, TokenDecoder> decoder) {

	}

}
