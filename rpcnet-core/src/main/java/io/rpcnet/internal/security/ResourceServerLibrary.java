package io.rpcnet.internal.security;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.core.convert.converter.Converter;
import org.springframework.expression.spel.standard.SpelExpressionParser;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.GrantedAuthority;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.server.resource.authentication.DelegatingJwtGrantedAuthoritiesConverter;
import org.springframework.security.oauth2.server.resource.authentication.ExpressionJwtGrantedAuthoritiesConverter;
import org.springframework.security.oauth2.server.resource.authentication.JwtAuthenticationConverter;
import org.springframework.security.oauth2.server.resource.authentication.JwtAuthenticationToken;
import org.springframework.security.oauth2.server.resource.authentication.ReactiveJwtAuthenticationConverter;
import org.springframework.util.ClassUtils;

import io.rpcnet.internal.jwt.HttpTokens;
import io.rpcnet.internal.settings.JwtProperties;

/**
 * Uses Spring Security's library for resource servers where it is on the classpath. The
 * library is optional, because it changes how the application's HTTP endpoints are
 * secured.
 */
final class ResourceServerLibrary {

	private static final boolean present = ClassUtils.isPresent(
			"org.springframework.security.oauth2.server.resource.authentication.JwtAuthenticationToken",
			ResourceServerLibrary.class.getClassLoader());

	private ResourceServerLibrary() {
	}

	/**
	 * Return the type of converter that Spring Security's own filters would use, or null
	 * without the library.
	 */
	static @Nullable Class<?> converterType(HttpTokens http) {
		return present ? Types.converterType(http) : null;
	}

	/**
	 * Return a function that creates the authentication of a token. With the library,
	 * handlers see the same type as over HTTP.
	 * @param claim the claim with the name of the caller
	 * @param authorities reads the authorities of the caller
	 */
	static Function<Jwt, Authentication> authentication(String claim,
			Function<Jwt, Collection<GrantedAuthority>> authorities, HttpTokens http) {
		if (present && !http.reactive()) {
			return Types.authentication(claim, authorities);
		}
		return (token) -> {
			String name = Objects.requireNonNullElse(token.getClaimAsString(claim), "");
			return present ? Types.authentication(name, token, authorities.apply(token))
					: new CallerAuthentication(name, token, authorities.apply(token));
		};
	}

	/**
	 * Return a function that reads authorities with expressions.
	 * @param prefix the prefix of the authorities, or null for the default one
	 * @throws FailureAnalyzedException if the library is absent
	 */
	static Function<Jwt, Collection<GrantedAuthority>> expressions(List<String> expressions, @Nullable String prefix) {
		if (!present) {
			throw new FailureAnalyzedException(
					"'%s.authorities-claim-expressions' is set, but nothing in this application reads it."
						.formatted(JwtProperties.PREFIX),
					"Add the dependency org.springframework.security:spring-security-oauth2-resource-server, or set "
							+ "'authorities-claim-name' instead.");
		}
		return Types.expressions(expressions, prefix);
	}

	private static final class Types {

		private static Class<?> converterType(HttpTokens http) {
			return http.reactive() ? ReactiveJwtAuthenticationConverter.class : JwtAuthenticationConverter.class;
		}

		private static Function<Jwt, Authentication> authentication(String claim,
				Function<Jwt, Collection<GrantedAuthority>> authorities) {
			JwtAuthenticationConverter converter = new JwtAuthenticationConverter();
			converter.setPrincipalClaimName(claim);
			converter.setJwtGrantedAuthoritiesConverter(authorities::apply);
			return converter::convert;
		}

		private static Authentication authentication(String name, Jwt token, Collection<GrantedAuthority> authorities) {
			return new JwtAuthenticationToken(token, authorities, name);
		}

		private static Function<Jwt, Collection<GrantedAuthority>> expressions(List<String> expressions,
				@Nullable String prefix) {
			SpelExpressionParser parser = new SpelExpressionParser();
			List<Converter<Jwt, Collection<GrantedAuthority>>> converters = expressions.stream()
				.<Converter<Jwt, Collection<GrantedAuthority>>>map((expression) -> {
					ExpressionJwtGrantedAuthoritiesConverter converter = new ExpressionJwtGrantedAuthoritiesConverter(
							parser.parseExpression(expression));
					if (prefix != null) {
						converter.setAuthorityPrefix(prefix);
					}
					return converter;
				})
				.toList();
			return new DelegatingJwtGrantedAuthoritiesConverter(converters)::convert;
		}

	}

}
