package io.rpcnet.test;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;

import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import io.rpcnet.internal.schema.ContractDescription;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ContractComparison} with types that refer to each other at random. The
 * number of the repetition is the seed.
 */
class RandomContractTests {

	private static final int TYPES = 6;

	private static final int FIELDS = 4;

	private Random random = new Random();

	@RepeatedTest(200)
	void eachChangeOfAFieldIsOneSentence(RepetitionInfo repetition) {
		this.random = new Random(repetition.getCurrentRepetition());
		JsonNode contract = contract();
		assertThat(changes(contract, contract.deepCopy())).isEmpty();

		Set<String> read = new TreeSet<>();
		addReferred(contract.at("/methods/m/response"), contract, read);
		Set<String> all = new TreeSet<>(read);
		addReferred(contract.at("/methods/m/arguments"), contract, all);
		String type = List.copyOf(all).get(this.random.nextInt(all.size()));
		String field = "f" + this.random.nextInt(FIELDS);

		JsonNode added = contract.deepCopy();
		fields(added, type).putObject("added").put("type", "string");
		assertThat(changes(contract, added)).isEmpty();

		JsonNode removed = contract.deepCopy();
		fields(removed, type).remove(field);
		assertThat(changes(contract, removed)).singleElement()
			.asString()
			.startsWith("c v1: '%s.%s' was removed, so ".formatted(type, field))
			.matches((sentence) -> sentence.contains("callers of 'm' get null") == read.contains(type));

		JsonNode changed = contract.deepCopy();
		fields(changed, type).putObject(field).put("type", "string").put("contentEncoding", "base64");
		assertThat(changes(contract, changed)).singleElement()
			.asString()
			.startsWith("c v1: '%s.%s' changed from ".formatted(type, field));
	}

	private static List<String> changes(JsonNode before, JsonNode now) {
		return ContractComparison.compare(Map.of("c v1", before), Map.of("c v1", now)).breaking();
	}

	private JsonNode contract() {
		ObjectNode contract = JsonNodeFactory.instance.objectNode().put("format", ContractDescription.FORMAT);
		for (int i = 0; i < TYPES; i++) {
			ObjectNode type = contract.withObjectProperty("$defs").putObject("T" + i).put("type", "object");
			for (int j = 0; j < FIELDS; j++) {
				type.withObjectProperty("properties").set("f" + j, schema(3));
			}
		}
		ObjectNode method = contract.putObject("methods").putObject("m").put("interaction", "request-response");
		method.putArray("arguments").add(reference());
		method.set("response", reference());
		return contract;
	}

	private ObjectNode schema(int depth) {
		ObjectNode schema = JsonNodeFactory.instance.objectNode();
		switch (this.random.nextInt((depth > 0) ? 6 : 2)) {
			case 0 -> schema.put("type", "integer");
			case 1 -> schema.putArray("type").add("string").add("null");
			case 2 -> schema.put("type", "array").set("items", schema(depth - 1));
			case 3 -> schema.put("type", "object").set("additionalProperties", schema(depth - 1));
			case 4 -> schema.putArray("anyOf").add(reference()).addObject().put("type", "null");
			default -> schema.setAll(reference());
		}
		return schema;
	}

	private ObjectNode reference() {
		return JsonNodeFactory.instance.objectNode().put("$ref", "#/$defs/T" + this.random.nextInt(TYPES));
	}

	private static void addReferred(JsonNode schema, JsonNode contract, Set<String> types) {
		schema.findValuesAsString("$ref")
			.stream()
			.map((reference) -> reference.replace("#/$defs/", ""))
			.forEach((type) -> {
				if (types.add(type)) {
					addReferred(contract.get("$defs").get(type), contract, types);
				}
			});
	}

	private static ObjectNode fields(JsonNode contract, String type) {
		return (ObjectNode) contract.get("$defs").get(type).get("properties");
	}

}
