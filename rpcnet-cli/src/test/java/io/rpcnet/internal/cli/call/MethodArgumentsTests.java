package io.rpcnet.internal.cli.call;

import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.rpcnet.internal.cli.json.Json;
import io.rpcnet.internal.cli.json.JsonReader;
import io.rpcnet.internal.cli.schema.Validator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

/**
 * Tests for {@link MethodArguments} and {@link DataArguments} with schemas that
 * {@code CallCommandTests} cannot get from its node: such as those of Kotlin.
 */
class MethodArgumentsTests {

	private static final String ORDER = """
			{"type": "object", "properties": {"customer": {"$ref": "#/$defs/Customer"}, "pieces": {"type": "integer"},
			"size": {"anyOf": [{"type": "string", "enum": ["S", "L"]}, {"type": "null"}]}},
			"$defs": {"Customer": {"type": "object", "properties": {"name": {"type": ["string", "null"]}}}}}""";

	private static final String SEVERAL = """
			{"type": "array", "prefixItems": [{"type": "string"}, {"type": "integer"}]}""";

	private final List<String> warnings = new ArrayList<>();

	private final Validator validator = new Validator(false, this.warnings::add);

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			{"type": "string"}                             | 12       | "12"
			{"type": "string"}                             | null     | "null"
			{"type": "string"}                             | dGU=     | "dGU="
			{"type": "integer"}                            | 9007199254740993 | 9007199254740993
			{"type": ["integer", "null"]}                  | null     | null
			{"type": "number"}                             | 0.12345678901234567890 | 0.12345678901234567890
			{"type": ["boolean", "null"]}                  | null     | null
			{"type": "string", "contentEncoding": "base64"} | tea     | "dGVh"
			{"type": "array", "items": {"type": "string"}} | 1        | ["1"]
			{}                                             | {"a":1}  | {"a":1}
			{}                                             | tea      | "tea"
			""")
	void wordFollowsTheSchema(String schema, String word, String expected) {
		assertThat(read(method(schema, ""), word)).hasToString(expected);
		assertThat(this.warnings).isEmpty();
	}

	@Test
	void wordsFillTheFieldsOfTheOnlyParameter() {
		assertThat(read(method(ORDER, ""), "customer.name=ada", "pieces=2"))
			.hasToString("{\"customer\":{\"name\":\"ada\"},\"pieces\":2}");
	}

	@Test
	void wordsFillParametersByNameOrInOrder() {
		Method method = method(SEVERAL, "\"item\", \"limit\"");
		assertThat(read(method, "tea", "3")).hasToString("[\"tea\",3]");
		assertThat(read(method, "limit=3", "tea")).hasToString("[\"tea\",3]");
		assertThat(method.describe()).isEqualTo("find(item: string, limit: integer) -> nothing");
	}

	@Test
	void saysWhatIsExpected() {
		assertThatRuntimeException().isThrownBy(() -> read(method(SEVERAL, "\"item\", \"limit\""), "tea", "many"))
			.withMessage("limit must be integer, not 'many'");
		assertThatRuntimeException().isThrownBy(() -> read(method(SEVERAL, ""), "tea"))
			.withMessage("argument 2 is missing; shop.Orders.find takes string, integer");
		assertThatRuntimeException().isThrownBy(() -> read(method(ORDER, "\"order\""), "customers=ada"))
			.withMessageStartingWith("order has no field 'customers'; available fields: customer, pieces, size");
	}

	@Test
	void whenParameterIsAListOfStringsThenOtherItemsAreRejected() {
		Method method = method("{\"type\": \"array\", \"items\": {\"type\": \"string\"}}", "\"tags\"");
		assertThatRuntimeException()
			.isThrownBy(() -> new DataArguments(method, this.validator).read("[\"a\", [\"b\"]]"))
			.withMessageStartingWith("tags[1] must be string");
	}

	@Test
	void whenParametersHaveNoNamesThenNamedArgumentWarns() {
		assertThat(read(method(SEVERAL, ""), "item=tea", "1")).hasToString("[\"item=tea\",1]");
		assertThat(this.warnings).singleElement().asString().contains("all of 'item=tea' is sent");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			{"tags": 1}             |
			{"tags": 1.5}           | must be an integer
			{"TAGS": [1], "Nr": 1}  | is given more than once
			{"Size": "xl"}          |
			{"size": "Large"}       |
			{"size": "s"}           | must be one of XL
			{"code": "eur"}         |
			{"day": "29.02.2028"}   |
			{"day": "29.02.2026"}   | must be an existing date
			{"day": "01.13.2026"}   | must be an existing date
			""")
	void acceptsWhatALenientServiceReadsUnchanged(String data, String problem) {
		Method method = method(
				"""
						{"title": "Order", "type": "object", "x-case-insensitive": true, "properties": {
						"tags": {"type": "array", "items": {"type": "integer"}, "x-single-value": true, "x-aliases": ["nr"]},
						"size": {"type": "string", "enum": ["XL"], "x-enum-aliases": {"LARGE": "XL"}, "x-case-insensitive": true},
						"code": {"title": "Code", "type": "string", "examples": ["EUR", "USD"]},
						"day": {"type": "string", "x-time-pattern": "dd.MM.yyyy"}}}""",
				"");
		if (problem == null) {
			assertThat(read(method, data)).isEqualTo(JsonReader.read(data));
		}
		else {
			assertThatRuntimeException().isThrownBy(() -> read(method, data)).withMessageContaining(problem);
		}
	}

	@Test
	void describesTheConstantsOfAnEnumWithACustomCreator() {
		Json entry = JsonReader.read("""
				{"request": {"title": "Code", "type": "string", "examples": ["EUR", "USD"]}}""");
		assertThat(MethodPrinter.lines(List.of(entry), List.of())).contains("Code = string  (such as EUR, USD)");
	}

	@Test
	void whenValueIsUntypedThenMalformedJsonIsRejected() {
		assertThatRuntimeException().isThrownBy(() -> read(method("{}", ""), "[1,]"))
			.withMessageEndingWith("write it as a JSON string: \"[1,]\"");
		assertThat(read(method("{}", ""), "\"[1,]\"")).isEqualTo(Json.of("[1,]"));
		assertThat(read(method("{}", ""), "[INFO] started")).isEqualTo(Json.of("[INFO] started"));
	}

	@Test
	void whenValueIsUntypedThenLongFractionWarns() {
		read(method("{}", ""), "{\"a\":[0.1,0.12345678901234567890]}");
		assertThat(this.warnings).singleElement().asString().contains("may round 0.12345678901234567890");
	}

	@Test
	void defaultValuesAreSelectedByEndingTheArray() {
		Method method = method("""
				{"type": "array", "prefixItems": [{"type": "string", "x-optional": true},
				{"type": "integer", "x-optional": true}]}""", "\"item\", \"limit\"");
		assertThat(read(method, "null")).hasToString("[\"null\"]");
		assertThat(read(method)).hasToString("[]");
		assertThatRuntimeException().isThrownBy(() -> read(method, "limit=3"))
			.withMessage("item can be omitted only together with all later arguments");
	}

	private Json read(Method method, String... words) {
		return MethodArguments.read(method, List.of(words), this.validator);
	}

	private static Method method(String schema, String names) {
		return Method.of(JsonReader.read("""
				{"contract": "shop.Orders", "version": 1, "name": "find", "interaction": "request-response",
				"request": %s, "parameterNames": [%s]}""".formatted(schema, names)));
	}

}
