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
import org.springframework.security.oauth2.core.OAuth2Token;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.util.ClassUtils;

import io.rpcnet.internal.settings.JwtProperties;
import io.rpcnet.internal.wire.BearerToken;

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
	 * @param token the bearer token of the request, or null
	 * @return the caller, or null if the principal is anonymous or is not from Spring
	 * Security
	 */
	public @Nullable Caller of(Principal principal, @Nullable BearerToken token) {
		if (!(principal instanceof Authentication authentication) || !trust.isAuthenticated(authentication)) {
			return null;
		}
		if (this.watchesClaim.get() && Credentials.lostPermissions(authentication)
				&& this.watchesClaim.getAndSet(false)) {
			logger.warn("The 'permissions' claim of tokens applies over RSocket, but the filter chain ignores it in "
					+ "HTTP calls. Set '{}.authorities-claim-name'", JwtProperties.PREFIX);
		}
		String prefix = Permissions.prefix(this.authorityPrefix);
		return new VerifiedCaller(authentication, Permissions.of(authentication.getAuthorities(), prefix),
				(token != null && Credentials.are(token, authentication)) ? token : null, null);
	}

	/**
	 * Recognizes tokens, whose library is optional. A token may be relayed only if it is
	 * what identified the caller: a request with a session can carry any token.
	 */
	private static final class Credentials {

		private static final boolean tokensPresent = ClassUtils
			.isPresent("org.springframework.security.oauth2.core.OAuth2Token", Credentials.class.getClassLoader());

		private static boolean lostPermissions(Authentication authentication) {
			return authentication.getCredentials() instanceof Jwt token && token.getClaims()
				.get("permissions") instanceof List<?> claimed && claimed
					.stream()
					.anyMatch((name) -> authentication.getAuthorities()
						.stream()
						.noneMatch(
								(granted) -> Objects.toString(granted.getAuthority()).endsWith(String.valueOf(name))));
		}

		private static boolean are(BearerToken token, Authentication authentication) {
			return tokensPresent && authentication.getCredentials() instanceof OAuth2Token verified
					&& verified.getTokenValue().equals(token.reveal());
		}

	}

}
