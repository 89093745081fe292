package io.rpcnet.internal.codec.jackson;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.rpcnet.codec.ValueCodec;
import io.rpcnet.internal.codec.Format;
import io.rpcnet.internal.codec.ImmutableSamples.Sum;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link UnknownFields}.
 */
@ExtendWith(OutputCaptureExtension.class)
class UnknownFieldsTests {

	@Test
	void unknownFieldIsNamedOnceAndIgnored(CapturedOutput output) {
		ValueCodec codec = Format.cbor().value(Level.class);
		for (int i = 0; i < 2; i++) {
			assertThat(codec.decode(Format.CBOR.parse("{\"article\": \"tea\", \"count\": 0, \"pieces\": 5}")))
				.isEqualTo(new Level("tea", 0));
		}
		assertThat(output).containsOnlyOnce("'pieces'").contains("INFO", "$Level").doesNotContain("'article'");
	}

	@Test
	void namesFromOutsideAreFewAndPrintable(CapturedOutput output) {
		ValueCodec codec = Format.cbor().value(Level.class);
		for (int i = 0; i < 200; i++) {
			codec.decode(Format.CBOR.parse("{\"count\": 0, \"line\\n%d\": 5}".formatted(i)));
		}
		assertThat(output.toString().split("does not declare")).hasSizeBetween(10, 100);
		assertThat(output).contains("line\\n1").doesNotContain("line\n1");
	}

	@Test
	void whatTheClassComputesItselfIsNotUnknown(CapturedOutput output) {
		Format.cbor().value(Sum.class).decode(Format.cbor().value(Sum.class).encode(new Sum(1, 2)));
		assertThat(output).doesNotContain("'total'");
	}

	record Level(String article, int count) {

	}

}
