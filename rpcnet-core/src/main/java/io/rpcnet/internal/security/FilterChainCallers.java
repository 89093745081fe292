package io.rpcnet.internal.security;

import java.security.Principal;

import org.jspecify.annotations.Nullable;
import org.springframework.security.authentication.AuthenticationTrustResolver;
import org.springframework.security.authentication.AuthenticationTrustResolverImpl;
import org.springframework.security.core.Authentication;
import org.springframework.security.oauth2.core.OAuth2Token;
import org.springframework.util.ClassUtils;

import io.rpcnet.internal.wire.BearerToken;

/**
 * Identifies the callers that Spring Security's filter chain has authenticated. Needs
 * Spring Security on the classpath.
 *
 * @param authorityPrefix the prefix that rules may omit from an authority, or null for
 * that of scopes
 */
public record FilterChainCallers(@Nullable String authorityPrefix) {

	private static final AuthenticationTrustResolver trust = new AuthenticationTrustResolverImpl();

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

		private static boolean are(BearerToken token, Authentication authentication) {
			return tokensPresent && authentication.getCredentials() instanceof OAuth2Token verified
					&& verified.getTokenValue().equals(token.reveal());
		}

	}

}
