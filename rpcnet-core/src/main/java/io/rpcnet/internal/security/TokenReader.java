package io.rpcnet.internal.security;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import org.springframework.security.authentication.AbstractAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.GrantedAuthority;
import org.springframework.security.core.authority.SimpleGrantedAuthority;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtClaimNames;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.jwt.HttpTokens;
import io.rpcnet.internal.settings.JwtProperties;

/**
 * Reads the caller and its permissions from a verified token.
 */
public final class TokenReader implements Function<Jwt, Mono<VerifiedToken>> {

	private static final List<String> CLAIMS = List.of("permissions", "scope", "scp");

	private final boolean besideHttp;

	private final JwtProperties properties;

	private final String rolePrefix;

	private final boolean defaultClaims;

	private final Pattern delimiter;

	private final Function<Jwt, ? extends Mono<? extends Authentication>> converter;

	/**
	 * Create a reader.
	 * @param properties names the claims
	 * @param rolePrefix the prefix of the names of roles, or null for the default one
	 * @param converter the converter of the application, or null to use the properties
	 */
	public TokenReader(JwtProperties properties, HttpTokens http, @Nullable String rolePrefix,
			@Nullable Function<Jwt, Mono<AbstractAuthenticationToken>> converter) {
		this.properties = properties;
		this.besideHttp = http.decodesJwts();
		this.rolePrefix = (rolePrefix != null) ? rolePrefix : Permissions.ROLE;
		this.delimiter = Pattern.compile(
				(properties.authoritiesClaimDelimiter() != null) ? properties.authoritiesClaimDelimiter() : "\\s+");
		this.converter = (converter != null) ? converter : ofSettings(properties, http);
		this.defaultClaims = converter == null && properties.authoritiesClaimName() == null
				&& properties.authoritiesClaimExpressions().isEmpty();
	}

	boolean readsDefaultClaims() {
		return this.defaultClaims;
	}

	private Function<Jwt, Mono<Authentication>> ofSettings(JwtProperties properties, HttpTokens http) {
		String claim = (properties.principalClaimName() != null) ? properties.principalClaimName() : JwtClaimNames.SUB;
		Function<Jwt, Collection<GrantedAuthority>> authorities = properties.authoritiesClaimExpressions().isEmpty()
				? this::authorities : ResourceServerLibrary.expressions(properties.authoritiesClaimExpressions(),
						properties.authorityPrefix());
		return ResourceServerLibrary.authentication(claim, authorities, http).andThen(Mono::just);
	}

	@Override
	public Mono<VerifiedToken> apply(Jwt token) {
		return this.converter.apply(token).map((caller) -> VerifiedToken.of(caller, prefix()));
	}

	private String prefix() {
		return Permissions.prefix(this.properties.authorityPrefix());
	}

	// Adds each permission with and without the prefix of scopes, as expressions and
	// rules may use either name
	private Collection<GrantedAuthority> authorities(Jwt token) {
		String chosen = this.properties.authoritiesClaimName();
		Set<String> names = new LinkedHashSet<>();
		for (String claim : (chosen != null) ? List.of(chosen) : CLAIMS) {
			// A check for a scope must not pass over RPC if it fails over HTTP
			boolean prefixed = !this.besideHttp || claim.equals(claimOfHttp(token));
			for (String permission : permissions(token.getClaim(claim))) {
				if (prefixed) {
					names.add(prefix() + permission);
				}
				if ((this.properties.authorityPrefix() == null || !prefixed) && isPlain(permission)) {
					names.add(permission);
				}
			}
		}
		return names.stream().<GrantedAuthority>map(SimpleGrantedAuthority::new).toList();
	}

	private String claimOfHttp(Jwt token) {
		String chosen = this.properties.authoritiesClaimName();
		return (chosen != null) ? chosen : token.hasClaim("scope") ? "scope" : "scp";
	}

	private boolean isPlain(String permission) {
		return Permissions.isPlain(permission) && !permission.startsWith(this.rolePrefix);
	}

	private List<String> permissions(@Nullable Object claim) {
		if (claim instanceof String text) {
			return this.delimiter.splitAsStream(text).filter((part) -> !part.isBlank()).toList();
		}
		return (claim instanceof Collection<?> several) ? several.stream().map(String::valueOf).toList() : List.of();
	}

}
