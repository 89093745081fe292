package io.rpcnet.internal.http.openapi;

import java.util.ArrayList;
import java.util.List;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A type of a payload that becomes a named schema.
 *
 * @param name the preferred name
 * @param stem the beginning of the names of its values' types, if they have none
 * @param source its schema in the catalog
 * @param schema its schema for OpenAPI, with empty references until they are resolved
 * @param references the references in that schema
 */
record OpenApiType(String name, String stem, JsonNode source, ObjectNode schema, List<Reference> references) {

	OpenApiType(String name, String stem, JsonNode source) {
		this(name, stem, source, JsonNodeFactory.instance.objectNode(), new ArrayList<>());
	}

	void refer(ObjectNode holder, String key, int target) {
		this.references.add(new Reference(holder.put(key, ""), key, target));
	}

	/**
	 * The place of a reference.
	 *
	 * @param holder the object that has it
	 * @param key its key in that object
	 * @param target the index of its target among the {@link OpenApiTypes}
	 */
	record Reference(ObjectNode holder, String key, int target) {
	}

}
