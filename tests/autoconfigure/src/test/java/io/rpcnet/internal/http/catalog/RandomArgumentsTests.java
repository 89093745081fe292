package io.rpcnet.internal.http.catalog;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.netty.buffer.ByteBufUtil;
import org.junit.jupiter.api.Test;
import org.springframework.http.HttpStatus;
import tools.jackson.databind.JsonNode;

import io.rpcnet.internal.codec.PayloadCodecs;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests {@link NamedArguments} with random bodies. The seed is fixed, so a failure can be
 * reproduced.
 */
class RandomArgumentsTests {

	private static final int BODIES = 3000;

	private static final List<String> NAMES = List.of("a", "größe", "item");

	/** Values that would change if they were decoded and encoded again, and others. */
	private static final List<String> SCALARS = List.of("null", "true", "false", "0", "-0", "-0.0", "1.10", "1E+2",
			"1e400", "9007199254740993", "123456789012345678901234567890.5", "\"\"", "\" , \"", "\"}]\\\"\"",
			"\"\\\\\"", "\"\\u0041\\/\\ud800\"", "\"thé 茶 \uD83C\uDF75\"", "\"" + "long ".repeat(2000) + "\"");

	private static final byte[] MUTATIONS = "{}[]\",:\\ 0-e.tn\0\u007f\u0080\u00c3\u00ef\u00fe\u00ff"
		.getBytes(StandardCharsets.ISO_8859_1);

	private final Random random = new Random(65);

	private final NamedArguments arguments = NamedArgumentsTests.of(NAMES.toArray(String[]::new));

	@Test
	void valuesAreCopiedByteForByte() {
		for (int i = 0; i < BODIES; i++) {
			List<String> values = NAMES.stream().map((name) -> value(3)).toList();
			String body = body(values);
			assertThat(NamedArgumentsTests.payload(this.arguments, body)).as(body)
				.isEqualTo("[" + String.join(",", values) + "]");
		}
	}

	@Test
	void mutatedBodyKeepsItsMeaningOrIsBadRequest() {
		int accepted = 0;
		for (int i = 0; i < BODIES; i++) {
			byte[] body = mutate(body(NAMES.stream().map((name) -> value(2)).toList()));
			try {
				assertSameValues(ByteBufUtil.getBytes(this.arguments.payload(body)), body);
				accepted++;
			}
			catch (HttpRejection ex) {
				assertThat(ex.httpStatus()).isEqualTo(HttpStatus.BAD_REQUEST);
			}
		}
		assertThat(accepted).isBetween(BODIES / 20, BODIES - BODIES / 20);
	}

	private static void assertSameValues(byte[] payload, byte[] body) {
		JsonNode byName = PayloadCodecs.jsonMapper().readTree(body);
		JsonNode byPosition = PayloadCodecs.jsonMapper().readTree(payload);
		for (int i = 0; i < NAMES.size(); i++) {
			if (byName.has(NAMES.get(i))) {
				assertThat(byPosition.get(i)).isEqualTo(byName.get(NAMES.get(i)));
			}
		}
	}

	private byte[] mutate(String text) {
		byte[] body = text.getBytes(StandardCharsets.UTF_8);
		// Jackson detects the encoding from the first four bytes
		int position = this.random.nextInt((this.random.nextInt(8) == 0) ? 4 : body.length);
		if (this.random.nextInt(8) == 0) {
			return Arrays.copyOf(body, position);
		}
		body[position] = MUTATIONS[this.random.nextInt(MUTATIONS.length)];
		return body;
	}

	private String body(List<String> values) {
		List<String> members = new ArrayList<>();
		for (int i = 0; i < NAMES.size(); i++) {
			members.add(member(NAMES.get(i), values.get(i)));
		}
		Collections.shuffle(members, this.random);
		String byteOrderMark = (this.random.nextInt(4) == 0) ? "\uFEFF" : "";
		return byteOrderMark + padded("{" + String.join(",", members) + "}");
	}

	private String member(String name, String value) {
		return padded("\"" + name + "\"") + ":" + padded(value);
	}

	private String value(int depth) {
		return switch ((depth > 0) ? this.random.nextInt(4) : 2) {
			case 0 -> "[" + several(() -> padded(value(depth - 1))) + "]";
			case 1 -> "{" + several(() -> member(any(NAMES), value(depth - 1))) + "}";
			default -> any(SCALARS);
		};
	}

	private String several(Supplier<String> element) {
		return padded(Stream.generate(element).limit(this.random.nextInt(4)).collect(Collectors.joining(",")));
	}

	private String padded(String text) {
		List<String> whitespace = List.of("", "", " ", "\t", "\n", "\r", "\r\n  ");
		return any(whitespace) + text + any(whitespace);
	}

	private String any(List<String> choices) {
		return choices.get(this.random.nextInt(choices.size()));
	}

}
