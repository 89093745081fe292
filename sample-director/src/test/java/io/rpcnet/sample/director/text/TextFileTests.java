package io.rpcnet.sample.director.text;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

class TextFileTests {

	// Longer than a piece, with characters of one to four bytes
	private static final String TEXT = "Caf\u00e9 au lait, \u5b57 \ud835\udc00. ".repeat(20_000);

	@TempDir
	private Path directory;

	@ParameterizedTest
	@CsvSource({ "UTF-8, false", "UTF-8, true", "UTF-16LE, true", "UTF-16BE, true" })
	void utf8AndMarkedUtf16AreReadByDefault(Charset saved, boolean marked) throws IOException {
		assertThat(read(file((marked ? "\ufeff" + TEXT : TEXT).getBytes(saved), "UTF-8"))).isEqualTo(utf8(TEXT));
	}

	@ParameterizedTest
	@CsvSource({ "windows-1252, Stra\u00dfencaf\u00e9 \u2019", "UTF-16LE, caf\u00e9", "UTF-32LE, caf\u00e9",
			"Shift_JIS, \u6f22\u5b57", "ISO-2022-JP, \u6f22\u5b57" })
	void otherEncodingIsReadIfItIsSet(String encoding, String word) throws IOException {
		String text = (word + " ").repeat(70_000);
		assertThat(read(file(text.getBytes(encoding), encoding))).isEqualTo(utf8(text));
	}

	@ParameterizedTest
	@CsvSource({ "UTF-8, windows-1252", "UTF-16LE, windows-1252", "UTF-16BE, UTF-16LE", "UTF-32LE, UTF-32" })
	void byteOrderMarkDecidesAlsoIfAnEncodingIsSet(Charset saved, String set) throws IOException {
		assertThat(read(file("\ufeffCaf\u00e9".getBytes(saved), set))).isEqualTo(utf8("Caf\u00e9"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "a" })
	void surrogatePairAtTheEndOfAPieceStaysWhole(String start) throws IOException {
		byte[] text = utf8(start + "\ud835\udc00".repeat(100_000));
		assertThat(read(file(text, "UTF-8"))).isEqualTo(text);
	}

	@ParameterizedTest
	@CsvSource({ "windows-1252, Caf\u00e9", "Shift_JIS, \u6f22", "UTF-16LE, tea", "UTF-16BE, tea",
			"UTF-32LE, \ufefftea", "UTF-32BE, \ufefftea" })
	void whenOtherEncodingIsNotSetThenSaysWhatToDo(Charset saved, String text) throws IOException {
		TextFile file = file(text.getBytes(saved), "UTF-8");
		assertThatIllegalArgumentException().isThrownBy(() -> read(file))
			.withMessageContainingAll("'" + file.path() + "' is not text in UTF-8", "--encoding");
	}

	@ParameterizedTest
	@ValueSource(strings = { "UTF-8", "windows-1252" })
	void singleInvalidByteAfterManyPiecesIsAFailure(String encoding) throws IOException {
		TextFile file = file(("tea ".repeat(100_000) + "\u0081").getBytes(StandardCharsets.ISO_8859_1), encoding);
		assertThatIllegalArgumentException().isThrownBy(() -> read(file))
			.withMessageContaining("is not text in " + encoding);
	}

	@Test
	void emptyFileHasNoPieces() throws IOException {
		assertThat(file(new byte[0], "UTF-8").pieces().collectList().block()).isEmpty();
	}

	private static byte[] utf8(String text) {
		return text.getBytes(StandardCharsets.UTF_8);
	}

	private TextFile file(byte[] content, String encoding) throws IOException {
		return new TextFile(Files.write(this.directory.resolve("file"), content), Charset.forName(encoding));
	}

	private static byte[] read(TextFile file) {
		ByteArrayOutputStream read = new ByteArrayOutputStream();
		file.pieces().doOnNext(read::writeBytes).blockLast();
		return read.toByteArray();
	}

}
