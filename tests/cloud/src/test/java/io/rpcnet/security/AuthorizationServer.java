package io.rpcnet.security;

import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

import jakarta.servlet.http.HttpServletResponse;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.http.MediaType;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.crypto.bcrypt.BCryptPasswordEncoder;
import org.springframework.security.crypto.password.PasswordEncoder;
import org.springframework.security.oauth2.core.AuthorizationGrantType;
import org.springframework.security.oauth2.core.OAuth2AccessToken;
import org.springframework.security.oauth2.core.OAuth2RefreshToken;
import org.springframework.security.oauth2.core.oidc.OidcIdToken;
import org.springframework.security.oauth2.server.authorization.InMemoryOAuth2AuthorizationService;
import org.springframework.security.oauth2.server.authorization.OAuth2Authorization;
import org.springframework.security.oauth2.server.authorization.OAuth2AuthorizationCode;
import org.springframework.security.oauth2.server.authorization.OAuth2AuthorizationService;
import org.springframework.security.oauth2.server.authorization.client.InMemoryRegisteredClientRepository;
import org.springframework.security.oauth2.server.authorization.client.RegisteredClient;
import org.springframework.security.oauth2.server.authorization.client.RegisteredClientRepository;
import org.springframework.security.oauth2.server.authorization.settings.AuthorizationServerSettings;
import org.springframework.security.oauth2.server.authorization.settings.OAuth2TokenFormat;
import org.springframework.security.oauth2.server.authorization.settings.TokenSettings;
import org.springframework.security.oauth2.server.authorization.token.OAuth2TokenClaimsContext;
import org.springframework.security.oauth2.server.authorization.token.OAuth2TokenCustomizer;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.context.SecurityContextHolderFilter;
import org.springframework.web.client.RestClient;
import tools.jackson.databind.json.JsonMapper;

/**
 * A Spring Authorization Server that issues reference tokens to the client {@code ada}.
 * The {@code bound} scope binds a token to a key (DPoP), and the {@code certified} scope
 * to a certificate.
 */
@EnableAutoConfiguration
class AuthorizationServer {

	private static final String SECRET = "test";

	private final Environment environment;

	private final OAuth2AuthorizationService authorizations = new InMemoryOAuth2AuthorizationService();

	volatile boolean unavailable;

	AuthorizationServer(Environment environment) {
		this.environment = environment;
	}

	/** Return the properties of a resource server. */
	String[] properties() {
		String prefix = "spring.security.oauth2.resourceserver.opaquetoken.";
		return new String[] { prefix + "introspection-uri=" + uri("introspect"), prefix + "client-id=ada",
				prefix + "client-secret=" + SECRET };
	}

	String issue(String scope) {
		return JsonMapper.shared()
			.readTree(post("token", "grant_type=client_credentials&scope=" + scope))
			.get("access_token")
			.asString();
	}

	/** Store the tokens of a user's login, each with the {@code read} scope. */
	void logIn(String access, String refresh, String id, String code) {
		Instant now = Instant.now();
		Instant end = now.plusSeconds(3600);
		Map<String, Object> claims = Map.of("sub", "ada", "scope", Set.of("read"));
		Consumer<Map<String, Object>> metadata = (all) -> all.put(OAuth2Authorization.Token.CLAIMS_METADATA_NAME,
				claims);
		this.authorizations.save(OAuth2Authorization.withRegisteredClient(client(SECRET))
			.principalName("ada")
			.authorizationGrantType(AuthorizationGrantType.AUTHORIZATION_CODE)
			.token(new OAuth2AccessToken(OAuth2AccessToken.TokenType.BEARER, access, now, end), metadata)
			.token(new OAuth2RefreshToken(refresh, now, end), metadata)
			.token(new OidcIdToken(id, now, end, claims), metadata)
			.token(new OAuth2AuthorizationCode(code, now, end), metadata)
			.build());
	}

	void revoke(String token) {
		post("revoke", "token=" + token);
	}

	private String post(String endpoint, String form) {
		return RestClient.create()
			.post()
			.uri(uri(endpoint))
			.headers((headers) -> headers.setBasicAuth("ada", SECRET))
			.contentType(MediaType.APPLICATION_FORM_URLENCODED)
			.body(form)
			.retrieve()
			.body(String.class);
	}

	private String uri(String endpoint) {
		return "http://127.0.0.1:%s/oauth2/%s".formatted(this.environment.getProperty("local.server.port"), endpoint);
	}

	@Bean
	SecurityFilterChain chain(HttpSecurity http) {
		return http.oauth2AuthorizationServer(Customizer.withDefaults())
			.authorizeHttpRequests((requests) -> requests.anyRequest().authenticated())
			.addFilterBefore((request, response, next) -> {
				if (this.unavailable) {
					((HttpServletResponse) response).setStatus(503);
					response.getWriter().print("Cannot look up " + request.getParameter("token"));
				}
				else {
					next.doFilter(request, response);
				}
			}, SecurityContextHolderFilter.class)
			.build();
	}

	@Bean
	PasswordEncoder quickEncoder() {
		return new BCryptPasswordEncoder(4);
	}

	@Bean
	RegisteredClientRepository clients(PasswordEncoder encoder) {
		return new InMemoryRegisteredClientRepository(client(encoder.encode(SECRET)));
	}

	private static RegisteredClient client(String secret) {
		return RegisteredClient.withId("ada")
			.clientId("ada")
			.clientSecret(secret)
			.authorizationGrantType(AuthorizationGrantType.CLIENT_CREDENTIALS)
			.scope("read")
			.scope("bound")
			.scope("certified")
			.tokenSettings(TokenSettings.builder().accessTokenFormat(OAuth2TokenFormat.REFERENCE).build())
			.build();
	}

	@Bean
	OAuth2AuthorizationService authorizations() {
		return this.authorizations;
	}

	@Bean
	AuthorizationServerSettings settings() {
		return AuthorizationServerSettings.builder().build();
	}

	@Bean
	OAuth2TokenCustomizer<OAuth2TokenClaimsContext> binding() {
		return (token) -> {
			if (token.getAuthorizedScopes().contains("bound")) {
				token.getClaims().claim("cnf", Map.of("jkt", "key"));
			}
			if (token.getAuthorizedScopes().contains("certified")) {
				token.getClaims().claim("cnf", Map.of("x5t#S256", "thumbprint"));
			}
		};
	}

}
