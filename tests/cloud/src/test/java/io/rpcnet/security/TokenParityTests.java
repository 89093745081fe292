package io.rpcnet.security;

import java.time.Instant;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jwt.JWTClaimsSet;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.security.authentication.DisabledException;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.oauth2.core.OAuth2Error;
import org.springframework.security.oauth2.core.OAuth2TokenValidator;
import org.springframework.security.oauth2.core.OAuth2TokenValidatorResult;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.server.resource.introspection.BadOpaqueTokenException;
import org.springframework.security.oauth2.server.resource.introspection.OAuth2IntrospectionAuthenticatedPrincipal;
import org.springframework.security.oauth2.server.resource.introspection.OpaqueTokenAuthenticationConverter;
import org.springframework.security.oauth2.server.resource.introspection.OpaqueTokenIntrospector;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Sends each kind of token to a controller and over RPC, with default settings. RPC never
 * accepts what HTTP rejects, except for the type {@code at+jwt}, and gives the same
 * authorities. Without a token, the certificate of the connection is no user.
 */
class TokenParityTests {

	private static final String JWT = "spring.security.oauth2.resourceserver.jwt.";

	private static final String AUDIENCE = JWT + "audiences=shop";

	private static final String KEYS = JWT + "jwk-set-uri=" + BothWays.ISSUER + "/keys";

	/** This user is locked after the first requests. */
	private static final String LOCKED = "locked";

	private static final Set<String> locked = ConcurrentHashMap.newKeySet();

	private static final RSAKey forged = BothWays.rsa("first");

	@TestFactory
	Stream<DynamicTest> servletWithValidator() {
		return compare(WebApplicationType.SERVLET, Validating.class, AUDIENCE, KEYS);
	}

	@TestFactory
	@Tag("slow")
	Stream<DynamicTest> servletWithoutBeans() {
		return compare(WebApplicationType.SERVLET, Plain.class, AUDIENCE);
	}

	@TestFactory
	@Tag("slow")
	Stream<DynamicTest> reactiveWithValidator() {
		return compare(WebApplicationType.REACTIVE, Validating.class, AUDIENCE);
	}

	@TestFactory
	@Tag("slow")
	Stream<DynamicTest> reactiveWithoutBeans() {
		return compare(WebApplicationType.REACTIVE, Plain.class, AUDIENCE, KEYS);
	}

	@TestFactory
	@Tag("slow")
	Stream<DynamicTest> servletWithRoles() {
		return compare(WebApplicationType.SERVLET, Plain.class, AUDIENCE, JWT + "authorities-claim-name=roles",
				JWT + "authority-prefix=ROLE_");
	}

	@TestFactory
	@Tag("slow")
	Stream<DynamicTest> servletWithIntrospector() {
		// The introspector rejects each of the JWTs, which would count as an attack
		return compare(WebApplicationType.SERVLET, Introspecting.class, JWT + "issuer-uri=",
				"rpcnet.security.introspection.max-failures-per-second=100000");
	}

	private static Stream<DynamicTest> compare(WebApplicationType type, Class<?> application, String... properties) {
		BothWays shop = new BothWays(type, application, properties);
		Map<String, String> tokens = tokens(shop);
		assertThat(shop.rpc(tokens.get((application == Introspecting.class) ? "opaque" : "valid"))).contains("ada");
		return tokens.entrySet().stream().map((token) -> DynamicTest.dynamicTest(token.getKey(), () -> {
			assertSameVerdict(shop, token.getKey(), token.getValue());
			if (token.getKey().endsWith(LOCKED)) {
				locked.add(LOCKED);
			}
			// Now the token may be cached
			assertSameVerdict(shop, token.getKey(), token.getValue());
			locked.clear();
		})).onClose(shop::close);
	}

	private static void assertSameVerdict(BothWays shop, String kind, String token) throws Exception {
		boolean overHttp = shop.get("/who", token).statusCode() == 200;
		Set<String> caller = shop.rpc(token);
		boolean overRpc = !caller.contains(BothWays.REFUSED);
		// Not every filter chain checks what a token is bound to
		if (kind.contains("bound")) {
			assertThat(overRpc).isFalse();
		}
		else if (!kind.endsWith("at+jwt")) {
			assertThat(overRpc).as("accepted over RPC").isEqualTo(overHttp);
		}
		if (overHttp && overRpc) {
			assertThat(caller).as("name and authorities").isEqualTo(shop.http(token));
		}
		assertThat(shop.rpc("rpcnet.Health.health", token)).doesNotContain(BothWays.REFUSED);
	}

	private static Map<String, String> tokens(BothWays shop) {
		Map<String, String> tokens = new LinkedHashMap<>();
		claims()
			.forEach((kind, claims) -> tokens.put(kind, shop.token((token) -> claims.accept(token.audience("shop")))));
		for (String type : List.of("JWT", "jwt", "at+jwt", "application/at+jwt", "dpop+jwt", "logout+jwt")) {
			tokens.put("type " + type, signed(shop, BothWays.key, header("RS256").type(new JOSEObjectType(type))));
		}
		for (String algorithm : List.of("RS512", "PS256")) {
			tokens.put("algorithm " + algorithm, signed(shop, BothWays.key, header(algorithm)));
		}
		tokens.put("no key id", signed(shop, BothWays.key, header("RS256").keyID(null)));
		tokens.put("unknown key id", signed(shop, BothWays.key, header("RS256").keyID("other")));
		tokens.put("other key", signed(shop, forged, header("RS256")));
		tokens.put("own key in the header", signed(shop, forged, header("RS256").jwk(forged.toPublicJWK())));
		String[] valid = tokens.get("valid").split("\\.");
		tokens.put("unsigned", Base64URL.encode("{\"alg\":\"none\"}") + "." + valid[1] + ".");
		tokens.put("shared secret", Base64URL.encode("{\"alg\":\"HS256\"}") + "." + valid[1] + "." + valid[2]);
		tokens.put("changed claims", valid[0] + "." + tokens.get("no expiry").split("\\.")[1] + "." + valid[2]);
		tokens.put("other characters in the signature", tokens.get("valid") + "!");
		tokens.put("malformed", "a.b.c");
		tokens.put("absent", null);
		Stream.of("opaque", "opaque-unknown", "opaque-key-bound", "opaque-certificate-bound", "opaque-" + LOCKED)
			.forEach((token) -> tokens.put(token, token));
		return tokens;
	}

	private static Map<String, Consumer<JWTClaimsSet.Builder>> claims() {
		Map<String, Consumer<JWTClaimsSet.Builder>> kinds = new LinkedHashMap<>();
		kinds.put("expired within the clock skew", (token) -> token.expirationTime(in(-1)));
		kinds.put("valid", (token) -> token.subject("ada"));
		kinds.put("expired", (token) -> token.expirationTime(in(-61)));
		kinds.put("no expiry", (token) -> token.expirationTime(null));
		kinds.put("early within the clock skew", (token) -> token.notBeforeTime(in(50)));
		kinds.put("not yet valid", (token) -> token.notBeforeTime(in(600)));
		kinds.put("other issuer", (token) -> token.issuer("https://other.example.com"));
		kinds.put("no issuer", (token) -> token.issuer(null));
		kinds.put("other audience", (token) -> token.audience("forum"));
		kinds.put("no audience", (token) -> token.audience((String) null));
		kinds.put("several audiences", (token) -> token.audience(List.of("forum", "shop")));
		kinds.put("key-bound", (token) -> token.claim("cnf", Map.of("jkt", "thumbprint")));
		kinds.put("certificate-bound", (token) -> token.claim("cnf", Map.of("x5t#S256", "thumbprint")));
		kinds.put(LOCKED, (token) -> token.subject(LOCKED));
		for (Object value : List.of("admin", "read  ROLE_ADMIN FACTOR_OTT", "read\tadmin", " ", "*", List.of(),
				List.of("read", "SCOPE_admin"), 7)) {
			for (String claim : List.of("scope", "scp", "permissions", "roles")) {
				kinds.put("%s: '%s'".formatted(claim, value), (token) -> token.claim(claim, value));
				kinds.put("%s: '%s', beside other claims".formatted(claim, value),
						(token) -> token.claim("scp", "pay")
							.claim("permissions", List.of("write"))
							.claim(claim, value));
			}
		}
		return kinds;
	}

	private static Date in(int seconds) {
		return Date.from(Instant.now().plusSeconds(seconds));
	}

	private static JWSHeader.Builder header(String algorithm) {
		return new JWSHeader.Builder(JWSAlgorithm.parse(algorithm)).keyID(BothWays.key.getKeyID());
	}

	private static String signed(BothWays shop, RSAKey key, JWSHeader.Builder header) {
		return shop.token(key, header.build(), (token) -> token.audience("shop"));
	}

	@EnableAutoConfiguration
	static class Plain {

	}

	@EnableAutoConfiguration
	static class Validating {

		@Bean
		OAuth2TokenValidator<Jwt> notLocked() {
			return (token) -> locked.contains(token.getSubject())
					? OAuth2TokenValidatorResult.failure(new OAuth2Error("invalid_token"))
					: OAuth2TokenValidatorResult.success();
		}

	}

	@EnableAutoConfiguration
	static class Introspecting {

		private static final Map<String, Map<String, Object>> ACTIVE = Map.of("opaque", Map.of("sub", "ada"),
				"opaque-" + LOCKED, Map.of("sub", LOCKED), "opaque-key-bound",
				Map.of("sub", "ada", "cnf", Map.of("jkt", "thumbprint")), "opaque-certificate-bound",
				Map.of("sub", "ada", "cnf", Map.of("x5t#S256", "thumbprint")));

		@Bean
		OpaqueTokenIntrospector introspector() {
			return (token) -> {
				if (!ACTIVE.containsKey(token)) {
					throw new BadOpaqueTokenException("Inactive");
				}
				return new OAuth2IntrospectionAuthenticatedPrincipal(ACTIVE.get(token), List.of());
			};
		}

		@Bean
		OpaqueTokenAuthenticationConverter notLocked() {
			return (token, principal) -> {
				if (locked.contains(principal.getName())) {
					throw new DisabledException("Locked");
				}
				return new TestingAuthenticationToken(principal, null, "user");
			};
		}

	}

}
