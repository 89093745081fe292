package io.rpcnet.internal.security;

import java.security.Principal;
import java.util.Objects;

import org.jspecify.annotations.Nullable;
import org.springframework.security.authentication.AuthenticationTrustResolver;
import org.springframework.security.authentication.AuthenticationTrustResolverImpl;
import org.springframework.security.core.Authentication;
import org.springframework.security.oauth2.core.OAuth2AuthenticatedPrincipal;

import io.rpcnet.internal.context.SecurityUser;
import io.rpcnet.internal.wire.BearerToken;

/**
 * Inspects {@link Authentication} objects, whose class the application's converter
 * chooses.
 */
public final class Authentications {

	private static final AuthenticationTrustResolver trust = new AuthenticationTrustResolverImpl();

	private Authentications() {
	}

	/**
	 * Return the verified token that an authentication holds.
	 * @return the token, or null if it has none
	 */
	public static @Nullable BearerToken token(@Nullable Authentication user) {
		String token = SecurityUser.tokenOf(user);
		return (token != null) ? BearerToken.of(token) : null;
	}

	/**
	 * Return whether a user has the result of a token's introspection, and that binds the
	 * token to no key or certificate.
	 */
	public static boolean hasUnboundToken(@Nullable Principal principal, BearerToken token) {
		return principal instanceof Authentication user && Objects.equals(token, token(user))
				&& user.getPrincipal() instanceof OAuth2AuthenticatedPrincipal introspected
				&& introspected.getAttribute("cnf") == null;
	}

	/** Return whether a principal is a user whom the application has authenticated. */
	public static boolean isOfApplication(@Nullable Principal principal) {
		return principal instanceof Authentication user && trust.isAuthenticated(user)
				&& !(user instanceof CallerAuthentication);
	}

	/** Return whether a principal is a caller whose token a director has withheld. */
	public static boolean isVouched(@Nullable Principal principal) {
		return principal instanceof CallerAuthentication caller && caller.isVouched();
	}

}
