package io.rpcnet.internal.security;

import java.security.Principal;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.security.authentication.AuthenticationTrustResolver;
import org.springframework.security.authentication.AuthenticationTrustResolverImpl;
import org.springframework.security.core.Authentication;
import org.springframework.security.oauth2.jwt.Jwt;

import io.rpcnet.internal.settings.JwtProperties;

/**
 * Identifies the callers that Spring Security's filter chain has authenticated. Needs
 * Spring Security on the classpath.
 *
 * @param authorityPrefix the prefix that rules may omit from an authority, or null for
 * that of scopes
 * @param watchesClaim whether a warning about an ignored claim is still due
 */
public record FilterChainCallers(@Nullable String authorityPrefix, AtomicBoolean watchesClaim) {

	private static final Logger logger = LoggerFactory.getLogger(FilterChainCallers.class);

	private static final AuthenticationTrustResolver trust = new AuthenticationTrustResolverImpl();

	public FilterChainCallers(@Nullable String authorityPrefix, @Nullable CallGate gate) {
		this(authorityPrefix, new AtomicBoolean(gate instanceof TokenGate tokens && tokens.readsDefaultClaims()));
	}

	/**
	 * Return the caller of an HTTP request.
	 * @param principal the principal of the request
	 * @return the caller, or null if the principal is anonymous or is not from Spring
	 * Security
	 */
	public @Nullable Caller of(Principal principal) {
		if (!(principal instanceof Authentication authentication) || !trust.isAuthenticated(authentication)) {
			return null;
		}
		if (this.watchesClaim.get() && Credentials.lostPermissions(authentication)
				&& this.watchesClaim.getAndSet(false)) {
			logger.warn("The 'permissions' claim of tokens applies over RSocket, but the filter chain ignores it in "
					+ "HTTP calls. Set '{}.authorities-claim-name'", JwtProperties.PREFIX);
		}
		String prefix = Permissions.prefix(this.authorityPrefix);
		// Not the token of the header: a request with a session can carry any token
		return new VerifiedCaller(authentication, Permissions.of(authentication.getAuthorities(), prefix),
				Authentications.token(authentication), null);
	}

	/**
	 * Recognizes tokens, whose library is optional.
	 */
	private static final class Credentials {

		private static boolean lostPermissions(Authentication authentication) {
			return authentication.getCredentials() instanceof Jwt token && token.getClaims()
				.get("permissions") instanceof List<?> claimed && claimed
					.stream()
					.anyMatch((name) -> authentication.getAuthorities()
						.stream()
						.noneMatch(
								(granted) -> Objects.toString(granted.getAuthority()).endsWith(String.valueOf(name))));
		}

	}

}
