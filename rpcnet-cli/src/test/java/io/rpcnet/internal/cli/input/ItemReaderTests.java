package io.rpcnet.internal.cli.input;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.rpcnet.internal.cli.json.Json;
import io.rpcnet.internal.cli.json.JsonReader;
import io.rpcnet.internal.cli.schema.InvalidValueException;
import io.rpcnet.internal.cli.schema.Schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link ItemReader} and {@link TextReader}.
 */
class ItemReaderTests {

	private static final char MARK = TextReader.BYTE_ORDER_MARK;

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			object  | [~  {"a": 1},~  {"a": 2}~]~  | [{"a":1},{"a":2}]
			object  | {~  "a": 1~}~~{"a": 2}{}     | [{"a":1},{"a":2},{}]
			object  | [ ]                          | []
			integer | 1~ 2 ~                       | [1,2]
			integer | [1, 2]                       | [1,2]
			string  | tea~~ milk ~"a\\nb"          | ["tea"," milk ","a\\nb"]
			string  | [~"tea",~"milk"]             | ["tea","milk"]
			string  | [INFO] Started~[1]           | ["[INFO] Started","[1]"]
			array   | [1,2]~[]                     | [[1,2],[]]
			array   | [ [1,2], [] ]                | [[1,2],[]]
			unknown | [1,2]                        | [[1,2]]
			unknown | 1~true~"a" {}                | [1,true,"a",{}]
			integer | ``                           | []
			""")
	void readsArraysValuesAndLines(String type, String text, String items) {
		for (String lineEnd : List.of("\n", "\r\n", "\r")) {
			assertThat(readAll(type, text.replace("~", lineEnd).getBytes(StandardCharsets.UTF_8))).hasToString(items);
		}
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			object  | {"a":1}~{"a":1,~{"a":2} | ('{' (code 123)) at line 3, column 1
			object  | [{"a":1}                | unexpected end of input
			object  | [{"a":1}] {}            | unexpected value at position 11
			object  | {"a":1,"a":2}           | duplicate key 'a' at position 8
			integer | 1,5                     | (',' (code 44)) at position 2
			integer | 1 500                   | unexpected value at position 3
			unknown | {}~1 500                | unexpected value at line 2, column 3
			""")
	void locatesMalformedJson(String type, String text, String message) {
		assertThatExceptionOfType(InvalidValueException.class)
			.isThrownBy(() -> readAll(type, text.replace('~', '\n').getBytes(StandardCharsets.UTF_8)))
			.withMessageContaining(message);
	}

	@Test
	void numberWithASpaceIsNotSentInPart() {
		assertThatExceptionOfType(InvalidValueException.class)
			.isThrownBy(() -> reader("integer", new Keyboard("1 500\n".getBytes(), true)).next("item"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "UTF-8", "UTF-16LE", "UTF-16BE" })
	void readsConcatenatedFilesWithByteOrderMarks(Charset charset) {
		assertThat(readAll("string", "^Jürgen\r\n^😀".replace('^', MARK).getBytes(charset)))
			.hasToString("[\"Jürgen\",\"😀\"]");
		assertThat(readAll("integer", "^[1]".replace('^', MARK).getBytes(charset))).hasToString("[1]");
		assertThat(readAll("object", "^{'a':'\\'^\\\\'}^{}".replace('^', MARK).replace('\'', '"').getBytes(charset))
			.items()).map(Json::fields).containsExactly(Map.of("a", Json.of("\"" + MARK + "\\")), Map.of());
		assertThat(source(MARK + "René\r\n", charset).text()).isEqualTo("René");
		assertThat(source(String.valueOf(MARK), charset).text()).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "windows-1252, René, neither UTF-8 nor", "UTF-16LE, René, neither UTF-8 nor", "UTF-16LE, Ada, NUL",
			"UTF-16BE, Ada, NUL", "UTF-32LE, Ada, NUL", "UTF-32BE, Ada, NUL", "X-UTF-32LE-BOM, Ada, NUL",
			"X-UTF-32BE-BOM, Ada, neither UTF-8 nor" })
	void namesTheCauseForOtherEncodings(Charset charset, String name, String cause) {
		String text = "{\"name\": \"%s\"}\n".formatted(name);
		assertThat(List.<ThrowingCallable>of(() -> source(text, charset).text(),
				() -> new ItemReader(source(text, charset), Schema.STRING).next("item"),
				() -> new ItemReader(source(text, charset), Schema.ANYTHING).next("item")))
			.allSatisfy((reading) -> assertThatExceptionOfType(InvalidValueException.class).isThrownBy(reading)
				.withMessageContainingAll("standard input", cause, "save it as UTF-8"));
	}

	@Test
	void namesTheCauseIfAnotherEncodingShowsLate() {
		byte[] input = ("{}".repeat(10_000) + "{\"name\": \"René\"}").getBytes(StandardCharsets.ISO_8859_1);
		assertThatExceptionOfType(InvalidValueException.class).isThrownBy(() -> readAll("object", input))
			.withMessageContaining("save it as UTF-8");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			string  | a~
			integer | 1~
			integer | [1,
			unknown | 1~
			unknown | true~
			unknown | "a"
			object  | {}
			object  | [{"a":1}
			""")
	void returnsAnItemWithoutWaitingForTheNext(String type, String typed) {
		for (String lineEnd : List.of("\n", "\r")) {
			Keyboard keyboard = new Keyboard(typed.replace("~", lineEnd).getBytes(StandardCharsets.UTF_8), false);
			assertThat(reader(type, keyboard).next("item")).isNotNull();
		}
	}

	@Test
	void readsItemsThatAreLargerThanItsBuffers() {
		String digits = "7".repeat(20_000);
		assertThat(readAll("integer", digits.getBytes(StandardCharsets.UTF_8))).hasToString("[" + digits + "]");
	}

	private static Json readAll(String type, byte[] input) {
		ItemReader reader = reader(type, new Keyboard(input, true));
		List<Json> items = new ArrayList<>();
		for (Json item = reader.next("item"); item != null; item = reader.next("item")) {
			items.add(item);
		}
		assertThat(reader.next("item")).isNull();
		return Json.of(items);
	}

	private static Source source(String text, Charset charset) {
		return Source.standardInput(new Keyboard(text.getBytes(charset), true));
	}

	private static ItemReader reader(String type, InputStream input) {
		return new ItemReader(Source.standardInput(input),
				Schema.of(JsonReader.read("{\"type\":\"%s\",\"items\":{\"type\":\"integer\"}}".formatted(type))));
	}

	/**
	 * Delivers one byte at a time, and fails where a terminal would wait: after the
	 * input, and after any Ctrl-D.
	 */
	private static final class Keyboard extends ByteArrayInputStream {

		private boolean ctrlD;

		private Keyboard(byte[] input, boolean ctrlD) {
			super(input);
			this.ctrlD = ctrlD;
		}

		@Override
		public synchronized int read(byte[] target, int offset, int length) {
			if (available() == 0) {
				assertThat(this.ctrlD).withFailMessage("waits for more input").isTrue();
				this.ctrlD = false;
			}
			return super.read(target, offset, 1);
		}

	}

}
