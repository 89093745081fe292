package io.rpcnet.internal.security;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.security.authentication.AbstractAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.GrantedAuthority;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtClaimNames;
import org.springframework.util.StringUtils;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.jwt.HttpTokens;
import io.rpcnet.internal.settings.JwtProperties;

/**
 * Reads the caller and its permissions from a verified token. The authorities are those
 * that Spring Security gives the token over HTTP. The permissions, which only access
 * rules check, also come from other claims, and need no prefix.
 */
public final class TokenReader implements Function<Jwt, Mono<VerifiedToken>> {

	private static final List<String> CLAIMS = List.of("permissions", "scope", "scp");

	private final boolean besideHttp;

	private final JwtProperties properties;

	private final String prefix;

	private final Pattern authorityDelimiter;

	private final Pattern permissionDelimiter;

	/** The claims with permissions, unless a converter or an expression reads them. */
	private final List<String> claims;

	private final Function<Jwt, ? extends Mono<? extends Authentication>> converter;

	/**
	 * Create a reader.
	 * @param properties names the claims
	 * @param converter the converter of the application, or null to use the properties
	 */
	public TokenReader(JwtProperties properties, HttpTokens http,
			@Nullable Function<Jwt, Mono<AbstractAuthenticationToken>> converter) {
		this.properties = properties;
		this.besideHttp = http.decodesJwts();
		this.prefix = Permissions.prefix(properties.authorityPrefix());
		this.authorityDelimiter = Pattern
			.compile(Objects.requireNonNullElse(properties.authoritiesClaimDelimiter(), " "));
		this.permissionDelimiter = Pattern
			.compile(Objects.requireNonNullElse(properties.authoritiesClaimDelimiter(), "\\s+"));
		this.converter = (converter != null) ? converter : ofSettings(properties, http);
		String chosen = properties.authoritiesClaimName();
		this.claims = (converter != null || !properties.authoritiesClaimExpressions().isEmpty()) ? List.of()
				: (chosen != null) ? List.of(chosen) : CLAIMS;
	}

	boolean readsDefaultClaims() {
		return this.claims.equals(CLAIMS);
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
		return this.converter.apply(token).map((caller) -> {
			List<GrantedAuthority> granted = new ArrayList<>(caller.getAuthorities());
			this.claims.forEach((claim) -> granted.addAll(permissions(token, claim)));
			return new VerifiedToken(caller, Permissions.of(granted, this.prefix));
		});
	}

	// As JwtGrantedAuthoritiesConverter, whose library is optional
	private Collection<GrantedAuthority> authorities(Jwt token) {
		return AuthorityUtils.createAuthorityList(
				values(token.getClaim(claimOfHttp(token)), this.authorityDelimiter).map(this.prefix::concat)
					.filter(StringUtils::hasText)
					.toList());
	}

	private List<GrantedAuthority> permissions(Jwt token, String claim) {
		// A rule with a prefix must not pass over RPC if it fails over HTTP
		boolean prefixed = !this.besideHttp || claim.equals(claimOfHttp(token));
		List<String> names = new ArrayList<>();
		values(token.getClaim(claim), this.permissionDelimiter).filter(StringUtils::hasText).forEach((name) -> {
			if (prefixed) {
				names.add(this.prefix + name);
			}
			if (Permissions.isPlain(name)) {
				names.add(name);
			}
		});
		return AuthorityUtils.createAuthorityList(names);
	}

	private String claimOfHttp(Jwt token) {
		String chosen = this.properties.authoritiesClaimName();
		return (chosen != null) ? chosen : token.hasClaim("scope") ? "scope" : "scp";
	}

	private static Stream<String> values(@Nullable Object claim, Pattern delimiter) {
		if (claim instanceof String text && !text.isBlank()) {
			return delimiter.splitAsStream(text);
		}
		return (claim instanceof Collection<?> several) ? several.stream().map(String::valueOf) : Stream.empty();
	}

}
