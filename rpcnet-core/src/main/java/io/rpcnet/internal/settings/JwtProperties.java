package io.rpcnet.internal.settings;

import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.env.Environment;
import org.springframework.core.io.Resource;
import org.springframework.util.StringUtils;

/**
 * Properties of the issuer whose tokens are accepted, under Boot's keys for resource
 * servers. Boot's own class is in a library that would secure the application's HTTP
 * endpoints.
 *
 * @param jwkSetUri the address of the issuer's keys, or null
 * @param jwsAlgorithms the accepted signature algorithms; empty for all with a public key
 * @param issuerUri the address of the issuer, or null
 * @param publicKeyLocation a file with the issuer's key, or null. Ignored when an address
 * is set
 * @param audiences the accepted audiences; empty for all
 * @param authorityPrefix the prefix of the authorities of callers, or null for the
 * default one
 * @param authoritiesClaimDelimiter a pattern that separates permissions in one string, or
 * null for whitespace
 * @param authoritiesClaimName the claim with the permissions, or null for the usual ones
 * @param authoritiesClaimExpressions expressions that read the permissions; they replace
 * the claim
 * @param principalClaimName the claim with the name of the caller, or null for the
 * subject
 */
public record JwtProperties(@Nullable String jwkSetUri, @DefaultValue List<String> jwsAlgorithms,
		@Nullable String issuerUri, @Nullable Resource publicKeyLocation, @DefaultValue List<String> audiences,
		@Nullable String authorityPrefix, @Nullable String authoritiesClaimDelimiter,
		@Nullable String authoritiesClaimName, @DefaultValue List<String> authoritiesClaimExpressions,
		@Nullable String principalClaimName) {

	/** The prefix of the properties. */
	public static final String PREFIX = "spring.security.oauth2.resourceserver.jwt";

	// As for this library's own properties, an empty environment variable sets nothing
	public JwtProperties {
		jwkSetUri = orNull(jwkSetUri);
		issuerUri = orNull(issuerUri);
	}

	private static @Nullable String orNull(@Nullable String text) {
		return StringUtils.hasText(text) ? text : null;
	}

	/**
	 * Read the properties.
	 * @param environment the environment of the application
	 * @return the properties
	 */
	public static JwtProperties of(Environment environment) {
		return Binder.get(environment).bindOrCreate(PREFIX, JwtProperties.class);
	}

	/** Return whether the name or the authorities of callers differ from the default. */
	public boolean mapsClaims() {
		return this.authorityPrefix != null || this.authoritiesClaimDelimiter != null
				|| this.authoritiesClaimName != null || !this.authoritiesClaimExpressions.isEmpty()
				|| this.principalClaimName != null;
	}

	/** Return whether a token with these claims is meant for this application. */
	public boolean accepts(String issuer, List<String> audiences) {
		return (this.issuerUri == null || this.issuerUri.equals(issuer))
				&& (this.audiences.isEmpty() || audiences.stream().anyMatch(this.audiences::contains));
	}

	/** Return these properties with one accepted algorithm. */
	public JwtProperties withAlgorithm(String algorithm) {
		return new JwtProperties(this.jwkSetUri, List.of(algorithm), this.issuerUri, this.publicKeyLocation,
				this.audiences, this.authorityPrefix, this.authoritiesClaimDelimiter, this.authoritiesClaimName,
				this.authoritiesClaimExpressions, this.principalClaimName);
	}

	/**
	 * Return the address of the issuer or of its keys, else the file with its key, or
	 * null when none of them is set.
	 */
	public @Nullable String issuer() {
		if (hasAddress()) {
			return (this.issuerUri != null) ? this.issuerUri : this.jwkSetUri;
		}
		return (this.publicKeyLocation != null) ? this.publicKeyLocation.getDescription() : null;
	}

	/**
	 * Return whether the issuer's keys are fetched from an address. As in Boot, the file
	 * with a key is ignored then.
	 */
	public boolean hasAddress() {
		return this.jwkSetUri != null || this.issuerUri != null;
	}

	/** Return the URL of the keys, or else that of the issuer. */
	public String keysAddress() {
		return String.valueOf((this.jwkSetUri != null) ? this.jwkSetUri : this.issuerUri);
	}

}
