package io.rpcnet.internal.schema;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.function.Consumer;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Copies a schema with the definitions that it needs, and follows {@code @Valid} to find
 * the constraints that are enforced. A constrained type that is used with and without
 * {@code @Valid} gets two definitions.
 */
final class SchemaExtractor {

	private final JsonNode source;

	private final EnforcedConstraints constraints;

	private final Consumer<ObjectNode> view;

	private final ObjectNode definitions = JsonNodeFactory.instance.objectNode();

	private final Map<Use, String> names = new HashMap<>();

	private final Queue<Runnable> pending = new ArrayDeque<>();

	SchemaExtractor(JsonNode definitions, EnforcedConstraints constraints, Consumer<ObjectNode> view) {
		this.source = definitions;
		this.constraints = constraints;
		this.view = view;
	}

	ObjectNode extract(JsonNode schema) {
		ObjectNode root = copy(schema, this.constraints, EnforcedConstraints.NONE);
		for (Runnable next = this.pending.poll(); next != null; next = this.pending.poll()) {
			next.run();
		}
		if (!this.definitions.isEmpty()) {
			root.set("$defs", this.definitions);
		}
		return root;
	}

	/**
	 * Copy a schema.
	 * @param enforced selects the constraints in this schema
	 * @param inherited selects those of the definitions that it refers to
	 */
	private ObjectNode copy(JsonNode schema, EnforcedConstraints enforced, EnforcedConstraints inherited) {
		EnforcedConstraints cascades = schema.has(Keywords.VALID) ? enforced.cascade(schema.get(Keywords.VALID))
				: inherited;
		ObjectNode copy = JsonNodeFactory.instance.objectNode();
		schema.forEachEntry((keyword, value) -> {
			switch (keyword) {
				case "$ref" -> copy.put(keyword, refer(value.asString(), cascades));
				case "items", "additionalProperties", "propertyNames", Keywords.ACCEPTS ->
					copy.set(keyword, copy(value, enforced, cascades));
				case "anyOf", "oneOf", "prefixItems" ->
					value.forEach((each) -> copy.withArrayProperty(keyword).add(copy(each, enforced, cascades)));
				case "properties" -> copyProperties(value, enforced, copy.putObject(keyword));
				case "discriminator" -> copy.set(keyword, copyDiscriminator(value, cascades));
				case Keywords.VALIDATION, Keywords.VALID, Keywords.GROUPS -> {
					// Replaced by the keywords of the enforced constraints
				}
				default -> copy.set(keyword, value.deepCopy());
			}
		});
		enforced.apply(schema.path(Keywords.VALIDATION), copy);
		this.view.accept(copy);
		return copy;
	}

	private void copyProperties(JsonNode properties, EnforcedConstraints enforced, ObjectNode copy) {
		properties.forEachEntry((name, property) -> copy.set(name, copy(property, enforced, EnforcedConstraints.NONE)));
	}

	private JsonNode copyDiscriminator(JsonNode discriminator, EnforcedConstraints validated) {
		JsonNode copy = discriminator.deepCopy();
		discriminator.path("mapping")
			.forEachEntry((name, reference) -> copy.withObjectProperty("mapping")
				.put(name, refer(reference.asString(""), validated)));
		return copy;
	}

	private String refer(String reference, EnforcedConstraints validated) {
		String name = reference.replace(Keywords.DEFINITIONS, "");
		Use use = new Use(name, isConstrained(this.source.path(name)) ? validated : EnforcedConstraints.NONE);
		return Keywords.DEFINITIONS + this.names.computeIfAbsent(use, this::define);
	}

	private boolean isConstrained(JsonNode definition) {
		return definition.findValue(Keywords.VALIDATION) != null || definition.findValue(Keywords.VALID) != null
				|| definition.path("oneOf")
					.valueStream()
					.map((subtype) -> this.source
						.path(subtype.path("$ref").asString("").replace(Keywords.DEFINITIONS, "")))
					.anyMatch((subtype) -> !subtype.has("oneOf") && isConstrained(subtype));
	}

	private String define(Use use) {
		String name = Definitions.unusedName(use.name(), this.definitions);
		ObjectNode definition = this.definitions.putObject(name);
		this.pending.add(() -> definition.setAll(copy(this.source.path(use.name()), use.validated(), use.validated())));
		return name;
	}

	private record Use(String name, EnforcedConstraints validated) {

	}

}
