package io.rpcnet.internal.jwt;

import java.util.List;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.security.oauth2.server.resource.autoconfigure.reactive.JwkSetUriReactiveJwtDecoderBuilderCustomizer;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.security.oauth2.jwt.JwtValidators;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

import io.rpcnet.internal.settings.JwtProperties;
import io.rpcnet.internal.wire.MissingKeysException;

import static io.rpcnet.Timeouts.SOON;

/**
 * Tests for {@link CustomizedReactiveDecoder}.
 */
class CustomizedReactiveDecoderTests {

	private static final String KEYS = "https://issuer.invalid/keys";

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void issuerThatFailsOrHangsIsNamed(boolean hangs) {
		JwkSetUriReactiveJwtDecoderBuilderCustomizer offline = (builder) -> builder.webClient(WebClient.builder()
			.exchangeFunction((request) -> hangs ? Mono.never() : Mono.error(new IllegalArgumentException()))
			.build());
		TokenDecoder decoder = CustomizedReactiveDecoder.decoder(
				JwtProperties.of(new MockEnvironment().withProperty(JwtProperties.PREFIX + ".jwk-set-uri", KEYS)),
				JwtValidators.createDefault(), new DecoderCustomizers(
						JwkSetUriReactiveJwtDecoderBuilderCustomizer.class.getMethods()[0], List.of(offline)));
		StepVerifier.withVirtualTime(() -> decoder.decode("eyJhbGciOiJSUzI1NiJ9.e30.c2lnbmF0dXJl", null))
			.thenAwait(IssuerDecoder.READ_TIMEOUT)
			.expectErrorMatches((ex) -> ex instanceof MissingKeysException missing && missing.address().equals(KEYS))
			.verify(SOON);
	}

}
