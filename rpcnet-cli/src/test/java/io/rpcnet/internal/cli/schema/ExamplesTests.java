package io.rpcnet.internal.cli.schema;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.rpcnet.internal.cli.json.Json;
import io.rpcnet.internal.cli.json.JsonReader;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Examples} and {@link Constraints}.
 */
class ExamplesTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`',
			textBlock = """
					"type":"integer","minimum":18                             | 18                | [minimum 18]
					"type":"integer","exclusiveMaximum":0                     | -1                | [exclusiveMaximum 0]
					"type":"number","exclusiveMinimum":0,"maximum":0.5        | 0.25              | [exclusiveMinimum 0, maximum 0.5]
					"type":"string","minLength":6                             | "textxx"          | [minLength 6]
					"type":"string","maxLength":2                             | "te"              | [maxLength 2]
					"type":"string","pattern":"[A-Z]+","minLength":3          | "AAA"             | [minLength 3, pattern [A-Z]+]
					"type":"string","x-constraints":["Email"]                 | "ada@example.com" | [Email]
					"type":"string","examples":["2026-01"],"x-constraints":["Future"] | "2099-01" | [Future]
					"type":"boolean","x-constraints":["AssertFalse"]          | false             | [AssertFalse]
					"type":"array","minItems":2,"items":{"type":"integer","maximum":9} | [1,2]    | [minItems 2, each item: maximum 9]
					""")
	void satisfiesAndListsConstraints(String keywords, String example, String constraints) {
		Schema type = Schema.of(JsonReader.read("{" + keywords + "}"));
		assertThat(Examples.of(type)).hasToString(example);
		assertThat(Constraints.of(type)).hasToString(constraints);
	}

	@Test
	void listsTheConstraintsOfNestedContainers() {
		Schema type = Schema.of(JsonReader.read("""
				{"type": "array", "items": {"type": "object", "maxProperties": 3,
					"additionalProperties": {"type": "array", "items": {"type": "integer", "minimum": 1}}}}"""));
		assertThat(Constraints.of(type)).containsExactly("each item: maxProperties 3",
				"each item: each value: each item: minimum 1");
	}

	@Test
	void listsTheConstraintsOfARecursiveContainerOnce() {
		Schema type = Schema.of(JsonReader.read("""
				{"$ref": "#/$defs/Tree",
					"$defs": {"Tree": {"type": "array", "items": {"$ref": "#/$defs/Tree", "maxItems": 2}}}}"""));
		assertThat(Constraints.of(type)).containsExactly("each item: maxItems 2");
	}

	@ParameterizedTest
	@ValueSource(strings = { "^[A-Z]{2}-\\d{3,5}$", "(?:EUR|USD)", "^(?:\\+?[0-9 ]+)$", "\\w+(\\.\\w+)*\\.txt", "\\S",
			"[^a-z]\\p{Upper}?", "(a*)*b" })
	void matchesSimplePatterns(String pattern) {
		assertThat(Examples.of(Schema.of(Json.EMPTY.with("type", "string").with("pattern", pattern))).text())
			.matches(pattern);
	}

}
