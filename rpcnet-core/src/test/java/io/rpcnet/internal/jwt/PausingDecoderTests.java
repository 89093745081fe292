package io.rpcnet.internal.jwt;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.wire.MissingKeysException;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link PausingDecoder}, with a decoder that never gets its keys.
 */
class PausingDecoderTests {

	private final AtomicLong now = new AtomicLong();

	private final AtomicInteger requests = new AtomicInteger();

	private final PausingDecoder decoder = new PausingDecoder((token, certificate) -> {
		this.requests.incrementAndGet();
		return Mono.error(new MissingKeysException("", "Down", null));
	}, (failure) -> Optional.of((MissingKeysException) failure), this.now::get);

	private void decode(String algorithm, String key, String issuer) {
		String token = Stream
			.of("{\"alg\":\"%s\",\"kid\":\"%s\"}".formatted(algorithm, key),
					"{\"iss\":\"%s\",\"jti\":\"%s\"}".formatted(issuer, this.now), "signature")
			.map((part) -> Base64.getUrlEncoder()
				.withoutPadding()
				.encodeToString(part.getBytes(StandardCharsets.UTF_8)))
			.collect(Collectors.joining("."));
		this.decoder.decode(token, null).onErrorComplete(MissingKeysException.class).block();
	}

	@Test
	void tokensWithTheSameKeyShareItsProbes() {
		while (this.now.addAndGet(100) <= 30_000) {
			decode("RS256", "new", "shop");
		}
		assertThat(this.requests).as("after 0, 1, 3, 7, 15 and 25 seconds").hasValue(6);
	}

	@Test
	void failureOfOneKeyPausesNoOther() {
		decode("RS256", "new", "shop");
		decode("RS256", "old", "shop");
		decode("ES256", "new", "shop");
		decode("RS256", "new", "bank");
		assertThat(this.requests).hasValue(4);
	}

}
