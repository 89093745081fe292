package io.rpcnet.test;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import org.springframework.boot.web.context.reactive.ReactiveWebApplicationContext;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtClaimNames;
import org.springframework.security.oauth2.jwt.MappedJwtClaimSetConverter;
import tools.jackson.core.JacksonException;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

import io.rpcnet.internal.jwt.ApplicationBeans;
import io.rpcnet.internal.jwt.HttpTokens;
import io.rpcnet.internal.security.TokenConverters;
import io.rpcnet.internal.security.TokenReader;
import io.rpcnet.internal.settings.JwtProperties;

/**
 * Creates the caller that {@link WithRpcCaller} describes. With claims, it has the
 * authentication that a verified token would yield.
 */
final class TestCallerFactory {

	// A decoder also reads each whole number as a Long
	private static final JsonMapper json = JsonMapper.builder()
		.enable(JsonReadFeature.ALLOW_SINGLE_QUOTES)
		.enable(DeserializationFeature.USE_LONG_FOR_INTS)
		.build();

	private TestCallerFactory() {
	}

	static TestCaller create(WithRpcCaller caller, ApplicationContext application) {
		Authentication user = caller.claims().isEmpty() ? UsernamePasswordAuthenticationToken
			.authenticated(caller.name(), null, AuthorityUtils.createAuthorityList(caller.permissions()))
				: ofToken(caller, application);
		return new TestCaller(user, Set.of(caller.permissions()));
	}

	private static Authentication ofToken(WithRpcCaller caller, ApplicationContext application) {
		JwtProperties properties = JwtProperties.of(application.getEnvironment());
		Jwt token = Jwt.withTokenValue("test-token")
			.header("alg", "none")
			.claims((claims) -> claims
				.putAll(MappedJwtClaimSetConverter.withDefaults(Map.of()).convert(claims(caller, properties))))
			.build();
		ApplicationBeans beans = new ApplicationBeans(((ConfigurableApplicationContext) application).getBeanFactory());
		HttpTokens http = beans.httpTokens(application instanceof ReactiveWebApplicationContext);
		TokenReader reader = new TokenReader(properties, http, TokenConverters.find(beans, http));
		return Objects.requireNonNull(reader.apply(token).block(), "The JWT converter returned no authentication")
			.authentication();
	}

	private static Map<String, Object> claims(WithRpcCaller caller, JwtProperties properties) {
		Map<String, Object> claims = new LinkedHashMap<>(Map.of(JwtClaimNames.SUB, caller.name()));
		try {
			json.readerForUpdating(claims).readValue(caller.claims());
		}
		catch (JacksonException ex) {
			throw new IllegalArgumentException(
					"The 'claims' of @WithRpcCaller must be a JSON object such as {'tenant': 'acme'}, but are: "
							+ caller.claims(),
					ex);
		}
		if (caller.permissions().length > 0) {
			claims.putIfAbsent(Objects.requireNonNullElse(properties.authoritiesClaimName(),
					claims.containsKey("scp") ? "scp" : "scope"), List.of(caller.permissions()));
		}
		return claims;
	}

}
