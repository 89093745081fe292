package io.rpcnet.internal.security;

import java.util.Set;

import org.jspecify.annotations.Nullable;
import org.springframework.security.core.Authentication;

import io.rpcnet.internal.wire.BearerToken;

/**
 * A caller identified by a token or a certificate.
 *
 * @param principal the Spring Security view of the caller
 * @param permissions the names of its permissions
 * @param token the verified token, or null for a caller with a certificate only
 * @param certificateNames the names of the certificate, or null for a caller with a token
 */
record VerifiedCaller(Authentication principal, Set<String> permissions, @Nullable BearerToken token,
		@Nullable String certificateNames) implements Caller {

	@Override
	public boolean has(String permission) {
		return this.permissions.contains(permission) || this.permissions.contains(Permissions.ALL);
	}

}
