package io.rpcnet.internal.export;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.ContractMethod;

/**
 * Describes whole contracts, each type once, so that an earlier description can be
 * compared with a later one.
 */
public record ContractSchemas(JsonSchemas schemas) {

	/**
	 * Return the description of a contract.
	 * @return {@code methods} by name, which refer to the schemas in {@code $defs}. Each
	 * of their {@code arguments} is a schema with a {@code name}, if the compiler has
	 * kept it, and {@code nonNull} if the contract declares it so, with
	 * {@code hasDefault} if callers may still omit it
	 */
	public ObjectNode describe(Contract contract) {
		SchemaWriter writer = new SchemaWriter(this.schemas.mapper());
		ObjectNode description = JsonNodeFactory.instance.objectNode();
		ObjectNode methods = description.putObject("methods");
		contract.methods().forEach((method) -> describe(method, methods.putObject(method.name()), writer));
		return writer.complete(description);
	}

	private void describe(ContractMethod method, ObjectNode description, SchemaWriter writer) {
		description.put("interaction", method.interaction().toString());
		if (method.idempotent()) {
			description.put("idempotent", true);
		}
		if (!method.values().isEmpty()) {
			ArrayNode arguments = description.putArray("arguments");
			boolean alone = method.values().size() == 1 && method.stream() == null;
			method.values().forEach((value) -> arguments.add(describe(value, alone, writer)));
		}
		if (method.stream() != null) {
			description.set("stream", this.schemas.value(method.stream().type(), writer));
		}
		if (method.resultType() != null) {
			description.set("response", this.schemas.value(method.resultType(), writer));
		}
	}

	private ObjectNode describe(ContractMethod.Parameter value, boolean alone, SchemaWriter writer) {
		ObjectNode schema = alone ? this.schemas.value(value.type(), writer)
				: writer.describe(this.schemas.mapper().constructType(value.type()));
		if (value.name() != null) {
			schema.put("name", value.name());
		}
		if (value.required() && value.omissible()) {
			schema.put("hasDefault", true);
		}
		return value.required() ? schema.put("nonNull", true) : schema;
	}

}
