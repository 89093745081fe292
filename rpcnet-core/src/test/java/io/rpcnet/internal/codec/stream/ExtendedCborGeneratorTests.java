package io.rpcnet.internal.codec.stream;

import java.util.List;
import java.util.Map;

import io.netty.buffer.ByteBuf;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.StringNode;

import io.rpcnet.internal.codec.Format;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ExtendedCborGenerator}.
 */
class ExtendedCborGeneratorTests {

	private static final int INDEFINITE_LENGTH = 0x1f;

	@ParameterizedTest
	@ValueSource(ints = { 0, 23, 24, 256, 3996, 3997, 65_536, 3_000_000 })
	void textIsWrittenInOnePiece(int length) {
		String text = "ü".repeat(length);
		ByteBuf written = Format.cbor().value(String.class).encode(text);
		assertThat(written.getByte(0) & 0x1f).isNotEqualTo(INDEFINITE_LENGTH);
		assertThat(Format.cbor().value(String.class).decode(written)).isEqualTo(text);
	}

	@ParameterizedTest
	@ValueSource(ints = { 3996, 3997 })
	void textWithinOthersIsToo(int length) {
		Page page = new Page("x".repeat(length), List.of("y".repeat(length)));
		ByteBuf written = Format.cbor().value(Page.class).encode(page);
		// Only a string in chunks starts with this byte
		assertThat(written.indexOf(0, written.writerIndex(), (byte) 0x7f)).isNegative();
		assertThat(Format.cbor().value(Page.class).decode(written)).isEqualTo(page);
	}

	@Test
	void textOfOtherTypesAndKeysAreToo() {
		String text = "x".repeat(5000) + "\ud83d";
		for (Object value : List.of(text.toCharArray(), new StringBuilder(text), StringNode.valueOf(text),
				Map.of(text, 1))) {
			ByteBuf written = Format.cbor().value(Object.class).encode(value);
			assertThat(written.indexOf(0, written.writerIndex(), (byte) 0x7f)).isNegative();
			assertThat(Format.CBOR.tree(written).toString()).contains("x".repeat(5000) + "\ufffd");
		}
	}

	private record Page(String text, List<String> lines) {
	}

}
