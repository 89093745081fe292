package io.rpcnet.identity;

import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

import org.springframework.core.convert.converter.Converter;
import org.springframework.security.authentication.AbstractAuthenticationToken;
import org.springframework.security.authentication.DisabledException;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextImpl;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.server.resource.authentication.JwtAuthenticationToken;
import tools.jackson.databind.json.JsonMapper;

/**
 * Unsigned tokens, with the application's decoder and converter for them. The claim
 * {@code kind} determines what the converter does.
 */
final class Tokens implements JwtDecoder, Converter<Jwt, AbstractAuthenticationToken> {

	static String of(String user, Kind kind) {
		return of(Map.of("sub", user, "kind", kind.name()));
	}

	/** Return a token that is bound to a key (DPoP). */
	static String bound(String user, Kind kind, String thumbprint) {
		return of(Map.of("sub", user, "kind", kind.name(), "cnf", Map.of("jkt", thumbprint)));
	}

	private static String of(Map<String, Object> claims) {
		byte[] json = JsonMapper.shared().writeValueAsBytes(new TreeMap<>(claims));
		return "e30.%s.unsigned".formatted(Base64.getUrlEncoder().withoutPadding().encodeToString(json));
	}

	/** Run a task as a user whom Spring Security has authenticated by a token. */
	static <T> T as(String token, Supplier<T> task) {
		SecurityContextHolder
			.setContext(new SecurityContextImpl(new JwtAuthenticationToken(new Tokens().decode(token), List.of())));
		try {
			return task.get();
		}
		finally {
			SecurityContextHolder.clearContext();
		}
	}

	@Override
	@SuppressWarnings("unchecked")
	public Jwt decode(String token) {
		Map<String, Object> claims = JsonMapper.shared()
			.readValue(Base64.getUrlDecoder().decode(token.split("\\.")[1]), Map.class);
		return Jwt.withTokenValue(token).header("alg", "none").claims((all) -> all.putAll(claims)).build();
	}

	@Override
	public AbstractAuthenticationToken convert(Jwt token) {
		return switch (Kind.valueOf(token.getClaimAsString("kind"))) {
			case PLAIN -> new JwtAuthenticationToken(token, List.of());
			case SUBCLASS -> new Subclass(token);
			case CUSTOM -> new Custom(token);
			case ERASED -> UsernamePasswordAuthenticationToken.authenticated(token.getSubject(), token, List.of());
			case DISABLED -> throw new DisabledException("The account is disabled");
		};
	}

	/** What the converter makes of a token. */
	enum Kind {

		PLAIN, SUBCLASS, CUSTOM, ERASED, DISABLED

	}

	/** Inherits a builder that creates its superclass. */
	static final class Subclass extends JwtAuthenticationToken {

		Subclass(Jwt token) {
			super(token, List.of());
		}

	}

	/** Has no credentials, so Spring Security does not see that its token is bound. */
	static final class Custom extends AbstractAuthenticationToken {

		private final Jwt token;

		Custom(Jwt token) {
			super(List.of());
			this.token = token;
			setAuthenticated(true);
		}

		@Override
		public Object getCredentials() {
			return null;
		}

		@Override
		public Object getPrincipal() {
			return this.token;
		}

		@Override
		public String getName() {
			return this.token.getSubject();
		}

	}

}
