package io.rpcnet.internal.jwt;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;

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

	/** The syntax of a bearer token in RFC 6750, section 2.1. */
	private static final Pattern SYNTAX = Pattern.compile("\\s*[A-Za-z0-9._~+/-]+=*\\s*");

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
		if (own.stream().noneMatch(JwtTimestampValidator.class::isInstance)) {
			checks.add(new JwtTimestampValidator());
		}
		checks.add(TokenChecks::checkSyntax);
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

	// The parser skips other characters in a signature, but a filter chain rejects them
	private static OAuth2TokenValidatorResult checkSyntax(Jwt token) {
		return SYNTAX.matcher(token.getTokenValue()).matches() ? OAuth2TokenValidatorResult.success()
				: OAuth2TokenValidatorResult.failure(new OAuth2Error("invalid_token", "It is malformed", null));
	}

}
