package io.rpcnet.internal.jwt;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.security.oauth2.core.DelegatingOAuth2TokenValidator;
import org.springframework.security.oauth2.core.OAuth2Error;
import org.springframework.security.oauth2.core.OAuth2TokenValidator;
import org.springframework.security.oauth2.core.OAuth2TokenValidatorResult;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtClaimNames;
import org.springframework.security.oauth2.jwt.JwtClaimValidator;
import org.springframework.security.oauth2.jwt.JwtIssuerValidator;
import org.springframework.security.oauth2.jwt.JwtTimestampValidator;
import org.springframework.security.oauth2.jwt.JwtTypeValidator;

/**
 * Validates the claims of a token whose signature was verified.
 */
final class TokenChecks {

	private TokenChecks() {
	}

	/**
	 * Create the checks that Boot makes, except the one for certificates: Spring Security
	 * looks for a certificate in a servlet request, while RPC compares it with that of
	 * the connection.
	 * @param issuer the required issuer, or null for any
	 * @param audiences the accepted audiences; empty for all
	 * @param own validators of the application. As in Boot, they replace the default ones
	 * of the same type
	 */
	static OAuth2TokenValidator<Jwt> of(@Nullable String issuer, List<String> audiences,
			List<OAuth2TokenValidator<Jwt>> own) {
		List<OAuth2TokenValidator<Jwt>> checks = new ArrayList<>();
		if (own.stream().noneMatch(JwtTypeValidator.class::isInstance)) {
			checks.add(type());
		}
		// Clocks differ by some seconds, so a new token may seem to start in the future.
		// Expired tokens get no such tolerance, as clients renew them in time
		if (own.stream().noneMatch(JwtTimestampValidator.class::isInstance)) {
			checks.add(new JwtTimestampValidator());
		}
		checks.add(TokenChecks::checkEnd);
		if (issuer != null) {
			checks.add(new JwtIssuerValidator(issuer));
		}
		if (!audiences.isEmpty()) {
			checks.add(new JwtClaimValidator<Collection<String>>(JwtClaimNames.AUD,
					(meant) -> meant != null && !Collections.disjoint(meant, audiences)));
		}
		checks.addAll(own);
		return new DelegatingOAuth2TokenValidator<>(checks);
	}

	// RFC 9068, section 2.1, allows two spellings for the type of access tokens
	private static JwtTypeValidator type() {
		JwtTypeValidator type = new JwtTypeValidator("JWT", "at+jwt", "application/at+jwt");
		type.setAllowEmpty(true);
		return type;
	}

	private static OAuth2TokenValidatorResult checkEnd(Jwt token) {
		boolean over = token.getExpiresAt() != null
				&& token.getExpiresAt().toEpochMilli() <= System.currentTimeMillis();
		return over
				? OAuth2TokenValidatorResult
					.failure(new OAuth2Error("invalid_token", "Jwt expired at " + token.getExpiresAt(), null))
				: OAuth2TokenValidatorResult.success();
	}

}
