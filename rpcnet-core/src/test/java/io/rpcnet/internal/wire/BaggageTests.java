package io.rpcnet.internal.wire;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Test;

import io.rpcnet.RpcException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link Baggage}.
 */
class BaggageTests {

	private static final String LETTERS = "ab-:=,; \t\r\n\u001B\u0085é";

	private final Random random = new Random(63);

	@Test
	void eachHeaderArrivesUnchangedOrIsReportedAsDropped() {
		for (int i = 0; i < 500; i++) {
			Map<String, String> headers = new HashMap<>();
			for (int count = this.random.nextInt(5); count >= 0; count--) {
				headers.put(text(2), "<" + text(4) + "é".repeat(this.random.nextInt(5000)) + ">");
			}
			Map<String, String> expected = new HashMap<>(headers);
			String entry = Objects.requireNonNullElse(Baggage.encode(headers, expected::remove), "");
			assertThat(received(entry)).isEqualTo(entry);
			assertThat(Baggage.decode(entry)).isEqualTo(expected);
		}
	}

	@Test
	void noReceivedHeaderHasAControlCharacter() {
		for (int i = 0; i < 5000; i++) {
			assertThat(Baggage.decode(text(20)).toString()).doesNotContain("\r", "\n", "\u001B", "\u0085");
		}
	}

	@Test
	void entryAboveTheLimitIsRejected() {
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> received("x".repeat(Baggage.MAX_BYTES + 1)))
			.withMessageContaining("longer than 16384 bytes");
	}

	private static String received(String entry) {
		return CallMetadata
			.decode(new RouteMetadata("a.B.c", 1, null).encode("id", 1, Map.of(Baggage.MIME_TYPE, entry)))
			.baggage();
	}

	private String text(int longest) {
		return this.random.ints(this.random.nextInt(longest + 1), 0, LETTERS.length())
			.mapToObj((i) -> LETTERS.substring(i, i + 1))
			.collect(Collectors.joining());
	}

}
