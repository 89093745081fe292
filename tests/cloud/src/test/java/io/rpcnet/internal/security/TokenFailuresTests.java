package io.rpcnet.internal.security;

import java.net.ConnectException;
import java.util.List;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import org.junit.jupiter.api.Test;
import org.springframework.security.oauth2.core.OAuth2Error;
import org.springframework.security.oauth2.jwt.BadJwtException;
import org.springframework.security.oauth2.jwt.JwtValidationException;
import org.springframework.security.oauth2.jwt.NimbusReactiveJwtDecoder;
import org.springframework.security.oauth2.jwt.ReactiveJwtDecoder;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

import io.rpcnet.internal.wire.BearerToken;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link TokenFailures}.
 */
class TokenFailuresTests {

	@Test
	void errorWithoutDescriptionIsReportedByItsCode() {
		assertThat(TokenFailures.ofDecoder(new JwtValidationException("Invalid", List.of(new OAuth2Error("revoked"))),
				BearerToken.of("token")))
			.hasMessageContaining("not accepted: revoked.");
	}

	@Test
	void rejectionByADecoderIsNotBlamedOnTheSignatureAlone() {
		assertThat(TokenFailures.ofDecoder(new BadJwtException("secret"), BearerToken.of("token")))
			.hasMessageContaining("decoder has rejected it")
			.hasMessageNotContaining("secret");
	}

	@Test
	void reactiveDecoderThatCannotFetchTheKeysLacksThem() throws JOSEException {
		SignedJWT token = new SignedJWT(new JWSHeader(JWSAlgorithm.RS256),
				new JWTClaimsSet.Builder().subject("ada").build());
		token.sign(new RSASSASigner(new RSAKeyGenerator(2048).generate()));
		WebClient offline = WebClient.builder()
			.exchangeFunction((request) -> Mono.error(new ConnectException()))
			.build();
		ReactiveJwtDecoder decoder = NimbusReactiveJwtDecoder.withJwkSetUri("https://issuer.invalid/keys")
			.webClient(offline)
			.build();
		StepVerifier.create(decoder.decode(token.serialize()))
			.expectErrorMatches(TokenFailures::lacksKeys)
			.verify(SOON);
	}

}
