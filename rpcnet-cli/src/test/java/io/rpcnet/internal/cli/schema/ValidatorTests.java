package io.rpcnet.internal.cli.schema;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.core.io.ClassPathResource;

import io.rpcnet.internal.cli.json.Json;
import io.rpcnet.internal.cli.json.JsonReader;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Validator} with the cases in {@code validation-cases.json}.
 * {@code ServicesPageIT} runs the same cases in the web UI.
 */
class ValidatorTests {

	@ParameterizedTest(name = "{0}: {2} is {3}")
	@MethodSource("cases")
	void valueHasTheExpectedOutcome(String type, Json schema, Json value, String expected) {
		assertThat(outcome(value, Schema.of(schema))).as("%s: %s", type, value).isEqualTo(expected);
	}

	static List<Arguments> cases() throws IOException {
		String file = new ClassPathResource("validation-cases.json").getContentAsString(StandardCharsets.UTF_8);
		List<Arguments> cases = new ArrayList<>();
		for (Json group : JsonReader.readUnique(file).items()) {
			for (String outcome : List.of("valid", "warning", "rejected")) {
				for (Json value : group.at(outcome).items()) {
					cases.add(Arguments.of(group.at("type").text(), group.at("schema"), value, outcome));
				}
			}
		}
		return cases;
	}

	private static String outcome(Json value, Schema schema) {
		List<String> warnings = new ArrayList<>();
		try {
			new Validator(false, warnings::add).validate(value, schema, "x");
			return warnings.isEmpty() ? "valid" : "warning";
		}
		catch (InvalidValueException ex) {
			return "rejected";
		}
	}

}
