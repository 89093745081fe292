package io.rpcnet.internal.security;

import java.util.Set;

import org.jspecify.annotations.Nullable;
import org.springframework.security.core.Authentication;

/**
 * The caller of a verified token.
 *
 * @param authentication the Spring Security view of the caller
 * @param permissions the names of its permissions
 */
public record VerifiedToken(Authentication authentication, Set<String> permissions) {

	/**
	 * Return the caller with the permissions that its authorities grant.
	 * @param prefix the prefix that rules may omit from an authority, or null for that of
	 * scopes
	 */
	public static VerifiedToken of(Authentication authentication, @Nullable String prefix) {
		return new VerifiedToken(authentication,
				Permissions.of(authentication.getAuthorities(), Permissions.prefix(prefix)));
	}

}
