package io.rpcnet.internal.http.openapi;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Fills in the OpenAPI schema of a sealed type.
 *
 * @param type the sealed type
 * @param request whether it is part of a request
 * @param classes returns the index of the class that a reference points to, or null
 */
record OpenApiSubtypes(OpenApiType type, boolean request, Function<JsonNode, @Nullable Integer> classes) {

	void describe() {
		Set<Integer> subtypes = subtypes();
		if (subtypes.isEmpty()) {
			return;
		}
		ArrayNode choices = this.type.schema().putArray("oneOf");
		subtypes.forEach((subtype) -> this.type.refer(choices.addObject(), "$ref", subtype));
		JsonNode property = this.type.source().at("/discriminator/propertyName");
		if (property.isString()) {
			describeDiscriminator(property.asString(), subtypes);
		}
		if (!this.request) {
			// Otherwise, generated Java clients fail on null even where it is allowed
			this.type.schema().put("x-nullable", true);
		}
	}

	// All or none, because leaving out a subtype would make its values invalid
	private Set<Integer> subtypes() {
		Set<Integer> subtypes = new LinkedHashSet<>();
		for (JsonNode choice : this.type.source().path("oneOf")) {
			Integer subtype = this.classes.apply(choice.path("$ref"));
			if (subtype == null) {
				return Set.of();
			}
			subtypes.add(subtype);
		}
		return subtypes;
	}

	private void describeDiscriminator(String property, Set<Integer> unmapped) {
		ObjectNode schema = this.type.schema();
		ObjectNode mapping = schema.putObject("discriminator").put("propertyName", property).putObject("mapping");
		// A subtype's first name is the one in its schema. The others are aliases
		this.type.source().at("/discriminator/mapping").forEachEntry((name, reference) -> {
			Integer subtype = this.classes.apply(reference);
			if (subtype != null && unmapped.remove(subtype)) {
				this.type.refer(mapping, name, subtype);
			}
		});
		if (this.request && !mapping.isEmpty()) {
			// The example that Swagger UI would create lacks the discriminator
			schema.putArray("examples").addObject().put(property, mapping.propertyNames().iterator().next());
		}
	}

}
