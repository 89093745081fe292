package io.rpcnet.http;

import java.net.http.HttpResponse;
import java.util.List;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.HttpHeaders;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetails;
import org.springframework.security.oauth2.jwt.BadJwtException;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtDecoder;

/**
 * The users of these tests. A token consists of a name and scopes, separated by
 * {@code ~}.
 */
@Configuration(proxyBeanMethods = false)
class Users {

	static final String FORGED = "forged";

	/** The only user with a password. */
	static final UserDetails BOB = User.withUsername("bob")
		.password("{noop}secret")
		.authorities("audit", "ROLE_ADMIN")
		.build();

	@Bean
	JwtDecoder jwtDecoder() {
		return (token) -> {
			if (token.equals(FORGED)) {
				throw new BadJwtException("The signature is invalid");
			}
			List<String> parts = List.of(token.split("~"));
			return Jwt.withTokenValue(token)
				.header("alg", "none")
				.subject(parts.get(0))
				.claim("scope", parts.subList(1, parts.size()))
				.build();
		};
	}

	static String[] bearer(String token) {
		return new String[] { HttpHeaders.AUTHORIZATION, "Bearer " + token };
	}

	static String[] password() {
		return new String[] { HttpHeaders.AUTHORIZATION,
				"Basic " + HttpHeaders.encodeBasicAuth("bob", "secret", null) };
	}

	/** Return the header that continues the session that a response has started. */
	static String[] session(HttpResponse<?> login) {
		return new String[] { HttpHeaders.COOKIE,
				login.headers().firstValue(HttpHeaders.SET_COOKIE).orElseThrow().split(";")[0] };
	}

}
