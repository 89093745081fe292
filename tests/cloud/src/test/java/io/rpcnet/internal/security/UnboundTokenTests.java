package io.rpcnet.internal.security;

import java.util.List;
import java.util.Map;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.security.core.Authentication;
import org.springframework.security.oauth2.core.OAuth2AccessToken;
import org.springframework.security.oauth2.server.resource.authentication.BearerTokenAuthentication;
import org.springframework.security.oauth2.server.resource.introspection.OAuth2IntrospectionAuthenticatedPrincipal;

import io.rpcnet.internal.wire.BearerToken;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests when the result of a filter chain makes a second introspection unnecessary.
 */
class UnboundTokenTests {

	@ParameterizedTest
	@CsvSource({ "own, sub, true", "own, cnf, false", "other, sub, false" })
	void onlyTheUsersOwnTokenWithoutABindingQualifies(String sent, String attribute, boolean expected) {
		Authentication user = new BearerTokenAuthentication(
				new OAuth2IntrospectionAuthenticatedPrincipal(Map.of(attribute, "value"), List.of()),
				new OAuth2AccessToken(OAuth2AccessToken.TokenType.BEARER, "own", null, null), List.of());
		assertThat(Authentications.hasUnboundToken(user, BearerToken.of(sent))).isEqualTo(expected);
	}

}
