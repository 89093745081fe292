package io.rpcnet.internal.cli.input;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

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
 * Tests for {@link ItemReader} and {@link UnicodeReader}.
 */
class ItemReaderTests {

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
			""")
	void readsArraysValuesAndLines(String type, String text, String items) {
		for (String lineEnd : List.of("\n", "\r\n", "\r")) {
			assertThat(readAll(type, text.replace("~", lineEnd).getBytes(StandardCharsets.UTF_8))).hasToString(items);
		}
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			object  | {"a":1}~{"a":1,~{"a":2} | line 3, column 1: '{'
			object  | [{"a":1}                | unexpected end of input
			object  | [{"a":1}] {}            | position 11
			object  | {"a":1,"a":2}           | duplicate key 'a'
			integer | 1,5                     | position 2: ','
			integer | 1 500                   | position 3: '5'
			""")
	void locatesMalformedJson(String type, String text, String message) {
		assertThatExceptionOfType(InvalidValueException.class)
			.isThrownBy(() -> readAll(type, text.replace('~', '\n').getBytes(StandardCharsets.UTF_8)))
			.withMessageContaining(message);
	}

	@ParameterizedTest
	@ValueSource(strings = { "UTF-8", "UTF-16LE", "UTF-16BE" })
	void readsUnicodeWithAndWithoutByteOrderMark(String charset) {
		for (String mark : List.of("", "\uFEFF")) {
			assertThat(readAll("string", (mark + "Jürgen\r\n😀").getBytes(Charset.forName(charset))))
				.hasToString("[\"Jürgen\",\"😀\"]");
		}
	}

	@ParameterizedTest
	@CsvSource({ "windows-1252, line 2 is not valid UTF-8 (byte 0xE9", "UTF-32LE, UTF-32", "UTF-32BE, UTF-32" })
	void namesTheCauseForOtherEncodings(String charset, String cause) {
		assertThatExceptionOfType(InvalidValueException.class)
			.isThrownBy(() -> readAll("string", "Ada\nRené".getBytes(Charset.forName(charset))))
			.withMessageContainingAll("standard input", cause, "save it as UTF-8");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			string  | a~       | bcdef
			integer | 1~       | 23456
			object  | {"a":1}  | {}
			object  | [{"a":1} | ,{}]
			""")
	void returnsAnItemWithoutWaitingForTheNext(String type, String first, String rest) {
		Keyboard keyboard = new Keyboard((first + rest).replace('~', '\n').getBytes(StandardCharsets.UTF_8));
		assertThat(reader(type, keyboard).next("item")).isNotNull();
		assertThat(keyboard.available()).isEqualTo(rest.length());
	}

	@Test
	void readsItemsThatAreLargerThanItsBuffers() {
		String digits = "7".repeat(20_000);
		assertThat(readAll("integer", digits.getBytes(StandardCharsets.UTF_8))).hasToString("[" + digits + "]");
	}

	private static Json readAll(String type, byte[] input) {
		ItemReader reader = reader(type, new Keyboard(input));
		List<Json> items = new ArrayList<>();
		for (Json item = reader.next("item"); item != null; item = reader.next("item")) {
			items.add(item);
		}
		assertThat(reader.next("item")).isNull();
		return Json.of(items);
	}

	private static ItemReader reader(String type, InputStream input) {
		return new ItemReader(Source.standardInput(input),
				Schema.of(JsonReader.read("{\"type\":\"%s\",\"items\":{\"type\":\"integer\"}}".formatted(type))));
	}

	/**
	 * Delivers one byte at a time, and reports the end only once, like Ctrl-D.
	 */
	private static final class Keyboard extends ByteArrayInputStream {

		private boolean ended;

		private Keyboard(byte[] input) {
			super(input);
		}

		@Override
		public synchronized int read(byte[] target, int offset, int length) {
			assertThat(this.ended).as("read after the end").isFalse();
			this.ended = available() == 0;
			return super.read(target, offset, 1);
		}

	}

}
