package io.rpcnet.internal.cli.json;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link JsonReader} and {@link Json}.
 */
class JsonTests {

	@ParameterizedTest
	@ValueSource(strings = { "9007199254740993", "1.10", "-0", "1E+400", "true", "null", "\"a\\\"b\\\\\"",
			"{\"b\":[1,{}],\"a\":[]}" })
	void valuesStayAsTheyAreWritten(String text) {
		assertThat(JsonReader.read(text)).hasToString(text);
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "01", "1.", ".5", "+1", "1e", "nul", "[1,]", "{\"a\"}", "{a:1}", "\"a", "\"\\x\"",
			"\"\\u12\"", "1 2", "1\0", "\"a\nb\"" })
	void rejectsWhatIsNotJson(String text) {
		assertThatExceptionOfType(JsonReader.JsonException.class).isThrownBy(() -> JsonReader.read(text));
	}

	@Test
	void rejectsWhatWouldFillTheStack() {
		assertThatExceptionOfType(JsonReader.JsonException.class).isThrownBy(() -> JsonReader.read("[".repeat(100_000)))
			.withMessageContaining("nested");
	}

	@Test
	void rejectsDuplicateKeysOnlyOnRequest() {
		String text = "[{\"a\":1,\n \"a\":2}]";
		assertThat(JsonReader.read(text)).hasToString("[{\"a\":2}]");
		assertThatExceptionOfType(JsonReader.JsonException.class).isThrownBy(() -> JsonReader.readUnique(text))
			.withMessage("duplicate key 'a' at line 2, column 2");
	}

	@Test
	void writesNoCharacterThatATerminalObeys() {
		assertThat(JsonReader.read("\"\\u001b[2J\\n\\u202e\\ud800 \\ud83d\\ude00é\""))
			.hasToString("\"\\u001B[2J\\n\\u202E\\uD800 😀é\"");
	}

	@Test
	void whatIsMissingReadsAsNull() {
		Json response = JsonReader.read("{\"a\":{\"b\":7}}");
		assertThat(response.at("a").at("b").number()).isEqualTo(7);
		assertThat(response.at("x").at("y").isNull()).isTrue();
		assertThat(response.at("x").items()).isEmpty();
	}

}
