package io.rpcnet.internal.security;

import java.util.Collection;

import org.jspecify.annotations.Nullable;
import org.springframework.security.authentication.AbstractAuthenticationToken;
import org.springframework.security.core.GrantedAuthority;
import org.springframework.security.oauth2.jwt.Jwt;

/**
 * The Spring Security view of a caller.
 */
final class CallerAuthentication extends AbstractAuthenticationToken {

	private static final long serialVersionUID = 1;

	private final String name;

	private final transient Object principal;

	private final boolean byCertificate;

	/**
	 * Create the authentication of a caller with a token.
	 * @param principal the {@code Jwt}, or the name that a director has read from it
	 */
	CallerAuthentication(String name, Object principal, Collection<? extends GrantedAuthority> authorities) {
		this(name, principal, authorities, false);
	}

	/**
	 * Create the authentication of a caller with a token or a certificate.
	 * @param principal the {@code Jwt} or {@code X509Certificate}, or the name that a
	 * director has read from it
	 */
	CallerAuthentication(String name, Object principal, Collection<? extends GrantedAuthority> authorities,
			boolean byCertificate) {
		super(authorities);
		this.byCertificate = byCertificate;
		this.name = name;
		this.principal = principal;
		setAuthenticated(true);
	}

	CallerAuthentication copy() {
		return new CallerAuthentication(this.name, this.principal, getAuthorities(), this.byCertificate);
	}

	@Override
	public String getName() {
		return this.name;
	}

	@Override
	public Object getPrincipal() {
		return this.principal;
	}

	@Override
	public @Nullable Object getCredentials() {
		return (this.principal instanceof Jwt) ? this.principal : null;
	}

	/** Return whether a director has sent the caller's name instead of the token. */
	boolean isVouched() {
		return !this.byCertificate && this.principal instanceof String;
	}

	/**
	 * Return whether the properties of this node grant every authority to the certificate
	 * of the caller.
	 */
	boolean permitsAll() {
		return this.byCertificate
				&& getAuthorities().stream().anyMatch((granted) -> Permissions.ALL.equals(granted.getAuthority()));
	}

	@Override
	public String toString() {
		return this.name;
	}

}
