package io.rpcnet.internal.cli.call;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.rpcnet.internal.cli.input.ItemReader;
import io.rpcnet.internal.cli.input.Source;
import io.rpcnet.internal.cli.json.Json;
import io.rpcnet.internal.cli.json.JsonReader;
import io.rpcnet.internal.cli.schema.InvalidValueException;
import io.rpcnet.internal.cli.schema.Schema;
import io.rpcnet.internal.cli.schema.TypeNames;
import io.rpcnet.internal.cli.schema.Validator;
import io.rpcnet.internal.cli.terminal.UsageException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

/**
 * Property-based tests with random schemas, which are cyclic and contradictory, and
 * random input. The only permitted failure is a usage error.
 */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class HostileInputTests {

	private static final List<String> NAMES = List.of("a", "b", "a.b", "", "@type");

	private static final List<String> SCALARS = List.of("null", "true", "0", "-1", "1.5", "1e999999999", "1e-999999999",
			"0e-999999999", "1e2147483647", "99999999999999999999", "2147483647", "\"\"", "\"a\"", "\"NaN\"",
			"\"2026-02-30T00:00:00.0000000001Z\"", "\"\\u001b[2J\"", "\"(((a*){999}){999}){999}\"", "\"[\"",
			"\"a{2,1}\\\\\"", "\"(?<x\"");

	private static final List<String> TYPES = List.of("string", "integer", "number", "boolean", "array", "object");

	private static final List<String> FORMATS = List.of("int8", "int64", "float", "double", "decimal", "date-time",
			"char", "uuid", "binary", "seconds");

	private static final List<String> KEYWORDS = List.of("type", "type", "type", "$ref", "$ref", "anyOf", "oneOf",
			"prefixItems", "items", "properties", "properties", "additionalProperties", "propertyNames", "format",
			"format", "title", "enum", "const", "required", "discriminator", "x-optional", "x-aliases",
			"x-enum-aliases", "x-precision", "readOnly", "contentEncoding", "examples", "pattern", "minimum",
			"exclusiveMaximum", "minLength", "maxLength", "minItems", "minProperties", "x-single-value",
			"x-case-insensitive", "x-time-pattern");

	private final Random random = new Random();

	private final Validator validator = new Validator(false, (warning) -> assertThat(warning).isNotBlank());

	@Test
	void neverCrashesOrHangs() {
		for (int seed = 0; seed < Integer.getInteger("seeds", 500); seed++) {
			this.random.setSeed(seed * 7919L);
			Json entry = Json.EMPTY.with("name", "call")
				.with("interaction", pick(List.of("request-response", "request-channel")))
				.with("request", document())
				.with("response", document())
				.with("parameterNames", list(() -> Json.of(pick(NAMES))));
			assertThatCode(() -> use(entry)).as("seed %d: %s", seed, entry).doesNotThrowAnyException();
		}
	}

	@Test
	void handlesLongChainsAndWideCycles() {
		Json definitions = Json.EMPTY;
		for (int i = 0; i < 500; i++) {
			Json next = Json.EMPTY.with("$ref", "#/$defs/T" + (i + 1) % 500);
			definitions = definitions.with("T" + i,
					Json.EMPTY.with("type", "object").with("properties", Json.EMPTY.with("a", next).with("b", next)));
		}
		Json entry = Json.EMPTY.with("request", Json.EMPTY.with("$ref", "#/$defs/T0").with("$defs", definitions));
		assertThat(MethodPrinter.lines(List.of(entry), List.of())).contains("T499 {").hasSizeLessThan(3000);
		assertThatCode(() -> MethodArguments.read(Method.of(entry), List.of("a.".repeat(500) + "a=1"), this.validator))
			.hasMessageContaining("nested more than");
	}

	@Test
	void neverExpandsAReference() {
		Json map = JsonReader
			.read("""
						{"additionalProperties": {"$ref": [], "anyOf": [{"$ref": "#/$defs/"}, {"type": "null"}]}, "type": "object",
					"format": "int8"}""");
		assertThat(TypeNames.of(Schema.of(map.with("$defs", Json.EMPTY.with("", map)))))
			.isEqualTo("map of string to #/$defs/");
	}

	@Test
	void exampleNeverContainsAnOptionOrAnUnquotedCommand() {
		Json constant = JsonReader.read("{\"type\":\"string\",\"enum\":[\"it's $(date)\"]}");
		Json entry = Json.EMPTY.with("contract", "shop").with("name", "say").with("request", constant);
		assertThat(ExampleCall.of(Method.of(entry), List.of())).isEqualTo("rpcnet call shop.say 'it'\\''s $(date)'");
		assertThat(ExampleCall.of(Method.of(entry.with("contract", "--to=elsewhere")), List.of())).isNull();
	}

	private void use(Json entry) {
		Method method = Method.of(entry);
		assertThat(MethodPrinter.lines(List.of(entry), List.of())).isNotEmpty();
		for (int i = 0; i < 5; i++) {
			attempt(() -> MethodArguments.read(method, several(this::word).toList(), this.validator));
			attempt(() -> new DataArguments(method, this.validator).read(damage(value(3).toString())));
			attempt(() -> readItems(Schema.of(entry.at("request"))));
		}
	}

	private void readItems(Schema type) {
		String text = damage(several(() -> value(2).toString()).collect(Collectors.joining("\n")));
		byte[] bytes = text
			.getBytes(pick(List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.ISO_8859_1)));
		ItemReader reader = new ItemReader(Source.standardInput(new ByteArrayInputStream(bytes)), type);
		for (Json item = reader.next("item"); item != null; item = reader.next("item")) {
			this.validator.validate(item, type, "item");
			Payload.encode(item, type);
		}
	}

	private static void attempt(Runnable action) {
		try {
			action.run();
		}
		catch (UsageException | InvalidValueException ex) {
			assertThat(ex.getMessage()).isNotBlank();
		}
	}

	private String word() {
		Json value = value(2);
		String word = (value instanceof Json.Text) ? value.text() : damage(value.toString());
		return this.random.nextBoolean() ? word
				: several(() -> pick(NAMES)).collect(Collectors.joining(".")) + "=" + word;
	}

	private String damage(String text) {
		return (this.random.nextInt(4) > 0) ? text
				: new StringBuilder(text)
					.insert(this.random.nextInt(text.length() + 1),
							pick(List.of("\"", "\\", "[", "}", "\0", "é", "\uFEFF")))
					.toString();
	}

	private Json document() {
		return schema(3).with("$defs", object(() -> schema(2)));
	}

	private Json schema(int depth) {
		Json schema = Json.EMPTY;
		for (int i = (depth > 0) ? 8 : 3; i > 0; i--) {
			String keyword = pick(KEYWORDS);
			boolean wrong = depth < 0 || this.random.nextInt(10) == 0;
			schema = schema.with(keyword, wrong ? value(1) : keyword(keyword, depth - 1));
		}
		return schema;
	}

	private Json keyword(String keyword, int depth) {
		return switch (keyword) {
			case "type" -> Json.of(pick(TYPES));
			case "$ref" -> Json.of("#/$defs/" + pick(NAMES));
			case "anyOf" -> Json.of(List.of(schema(depth), Json.EMPTY.with("type", "null")));
			case "oneOf", "prefixItems" -> list(() -> schema(depth));
			case "items", "additionalProperties", "propertyNames" -> schema(depth);
			case "properties" -> object(() -> schema(depth));
			case "format", "contentEncoding", "x-precision" -> Json.of(pick(FORMATS));
			case "required", "x-aliases", "enum" -> list(() -> Json.of(pick(NAMES)));
			case "discriminator" ->
				Json.EMPTY.with("propertyName", pick(NAMES)).with("mapping", object(() -> keyword("$ref", 0)));
			default -> value(1);
		};
	}

	private Json value(int depth) {
		return switch ((depth > 0) ? this.random.nextInt(4) : 0) {
			case 1 -> list(() -> value(depth - 1));
			case 2 -> object(() -> value(depth - 1));
			default -> JsonReader.read(pick(SCALARS));
		};
	}

	private Json list(Supplier<Json> item) {
		return Json.of(several(item).toList());
	}

	private Json object(Supplier<Json> field) {
		Json object = Json.EMPTY;
		for (Json value : several(field).toList()) {
			object = object.with(pick(NAMES), value);
		}
		return object;
	}

	private <T> Stream<T> several(Supplier<T> supplier) {
		return Stream.generate(supplier).limit(this.random.nextInt(4));
	}

	private <T> T pick(List<T> choices) {
		return choices.get(this.random.nextInt(choices.size()));
	}

}
