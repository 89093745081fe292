package io.rpcnet.internal.security;

import java.text.ParseException;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import org.jspecify.annotations.Nullable;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.GrantedAuthority;
import org.springframework.security.core.authority.AuthorityUtils;

import io.rpcnet.internal.wire.BearerToken;
import io.rpcnet.internal.wire.Voucher;

/**
 * A caller identified by a token, a certificate or a director's voucher.
 *
 * @param principal the Spring Security view of the caller
 * @param permissions the names of its permissions
 * @param token the verified token, or null for other callers
 * @param certificateNames the names of the certificate, or null for other callers
 */
record VerifiedCaller(Authentication principal, Set<String> permissions, @Nullable BearerToken token,
		@Nullable String certificateNames) implements Caller {

	/**
	 * Return the caller whose token a trusted director has verified.
	 */
	static VerifiedCaller of(Voucher voucher) {
		Set<String> permissions = new HashSet<>(voucher.authorities());
		permissions.addAll(voucher.permissions());
		// Only a property of this node can grant all permissions
		permissions.remove(Permissions.ALL);
		return new VerifiedCaller(new CallerAuthentication(voucher.name(), voucher.name(),
				AuthorityUtils.createAuthorityList(voucher.authorities())), permissions, null, null);
	}

	@Override
	public boolean has(String permission) {
		return this.permissions.contains(permission) || this.permissions.contains(Permissions.ALL);
	}

	@Override
	public boolean isUserWithoutToken() {
		// RpcNet creates the authentication of all other callers without a token
		return this.token == null && Authentications.isOfApplication(this.principal);
	}

	@Override
	public boolean isTokenWithheld() {
		return Authentications.isVouched(this.principal);
	}

	@Override
	public @Nullable String voucher() {
		if (this.token == null) {
			return null;
		}
		Set<String> authorities = this.principal.getAuthorities()
			.stream()
			.map(GrantedAuthority::getAuthority)
			.filter(Objects::nonNull)
			.collect(Collectors.toSet());
		return new Voucher(name(), List.copyOf(authorities),
				this.permissions.stream().filter((permission) -> !authorities.contains(permission)).toList(),
				origin(this.token), null)
			.encode();
	}

	// The application's converter may have dropped the claims
	private static Voucher.@Nullable Origin origin(BearerToken verified) {
		try {
			JWTClaimsSet claims = SignedJWT.parse(verified.reveal()).getJWTClaimsSet();
			return new Voucher.Origin(Objects.requireNonNullElse(claims.getIssuer(), ""),
					claims.getAudience().stream().filter(Objects::nonNull).toList());
		}
		catch (ParseException ex) {
			// The token is opaque
			return null;
		}
	}

}
