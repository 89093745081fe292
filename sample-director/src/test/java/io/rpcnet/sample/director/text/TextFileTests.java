package io.rpcnet.sample.director.text;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class TextFileTests {

	// Longer than a piece, with characters of one to four bytes that no piece ends with
	private static final String TEXT = "Caf\u00e9 au lait, \u5b57 \ud835\udc00. ".repeat(20_000);

	@TempDir
	private Path directory;

	@ParameterizedTest
	@ValueSource(strings = { "UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE" })
	void byteOrderMarkTellsTheEncoding(String encoding) throws IOException {
		TextFile file = file(("\ufeff" + TEXT).getBytes(Charset.forName(encoding)), "windows-1252");
		assertThat(new String(read(file), StandardCharsets.UTF_8).replace("\ufeff", "").equals(TEXT)).isTrue();
		assertThat(file.doubt()).isNull();
	}

	@ParameterizedTest
	@CsvSource({ "windows-1252, Stra\u00dfencaf\u00e9 \u2019", "UTF-16LE, caf\u00e9", "Shift_JIS, \u6f22\u5b57",
			"ISO-2022-JP, \u6f22\u5b57" })
	void withoutMarkTheEncodingIsTheOneAskedFor(String encoding, String word) throws IOException {
		String text = (word + " ").repeat(70_000);
		TextFile file = file(text.getBytes(Charset.forName(encoding)), encoding);
		assertThat(new String(read(file), StandardCharsets.UTF_8).equals(text)).isTrue();
		assertThat(file.doubt()).isNull();
	}

	@Test
	void whatIsUtf8StaysAsItIsWhereverItIsBroken() throws IOException {
		byte[] text = TEXT.getBytes(StandardCharsets.UTF_8);
		text[5] = (byte) 0xFF;
		text[text.length - 1] = (byte) 0xC3;
		TextFile file = file(text, "UTF-8");
		assertThat(read(file)).isEqualTo(text);
		assertThat(file.doubt()).isNull();
	}

	@ParameterizedTest
	@ValueSource(strings = { "windows-1252", "UTF-16LE", "Shift_JIS" })
	void textInAnotherEncodingIsDoubted(String encoding) throws IOException {
		TextFile file = file("Ein Caf\u00e9, \uff76\u6f22.".getBytes(Charset.forName(encoding)), "UTF-8");
		read(file);
		assertThat(file.doubt()).isEqualTo("UTF-8");
	}

	@Test
	void singleBrokenPlaceOfATextInAsciiIsNoReasonToDoubt() throws IOException {
		TextFile file = file(("tea ".repeat(1000) + "\u00e9").getBytes(StandardCharsets.ISO_8859_1), "UTF-8");
		read(file);
		assertThat(file.doubt()).isNull();
	}

	@Test
	void sharesAreThoseOfTheFileAndAddUpToIt() throws IOException {
		TextFile file = file("\u00e9\u00e9\u00e9\u00e9\u00e9".getBytes(StandardCharsets.ISO_8859_1), "ISO-8859-1");
		read(file);
		Map<String, Share> workers = Map.of("a", new Share(1, 3), "b", new Share(1, 3), "c", new Share(2, 4));
		assertThat(file.inBytesOfFile(new Progress(4, 10, 0, 0, workers, null))).isEqualTo(new Progress(4, 5, 0, 0,
				Map.of("a", new Share(1, 2), "b", new Share(1, 1), "c", new Share(2, 2)), null));
	}

	@Test
	void emptyFileHasNoPieces() throws IOException {
		assertThat(file(new byte[0], "UTF-16").pieces().collectList().block()).isEmpty();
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
