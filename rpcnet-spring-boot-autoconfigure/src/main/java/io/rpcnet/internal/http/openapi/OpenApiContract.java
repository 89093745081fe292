package io.rpcnet.internal.http.openapi;

import java.nio.charset.StandardCharsets;

import org.springframework.util.Assert;
import org.springframework.util.StringUtils;
import org.springframework.web.util.UriUtils;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.http.catalog.OfferedContract;
import io.rpcnet.internal.http.catalog.OfferedMethod;
import io.rpcnet.internal.schema.Keywords;

/**
 * Describes the methods of one version of a contract as OpenAPI operations.
 * <p>
 * The names of operations and schemas begin with that of the contract, and from version 2
 * on with the version. They thus stay the same when other contracts come and go.
 *
 * @param contract the version of the contract
 * @param tag its name in the document
 * @param anonymous whether it may be called without authentication
 * @param operations the names of all operations of the document
 * @param components receives the schemas that the methods refer to
 */
record OpenApiContract(OfferedContract contract, String tag, boolean anonymous, OpenApiNames operations,
		OpenApiComponents components) {

	/** An operation is much larger than what a worker must send to declare a method. */
	private static final int MAX_METHODS = 2000;

	/**
	 * Return the path items by path.
	 * @throws IllegalStateException if the contract is too large
	 */
	ObjectNode describeMethods() {
		Assert.state(this.contract.methods().size() <= MAX_METHODS,
				() -> "The contract has more than %d methods.".formatted(MAX_METHODS));
		ObjectNode paths = JsonNodeFactory.instance.objectNode();
		this.contract.methods()
			.forEach((name, method) -> describe(method, paths.putObject(path(name)).putObject("post")));
		return paths;
	}

	private String path(String method) {
		return "/%s/v%s/%s".formatted(UriUtils.encode(this.contract.name(), StandardCharsets.UTF_8),
				this.contract.version(), UriUtils.encode(method, StandardCharsets.UTF_8));
	}

	private void describe(OfferedMethod method, ObjectNode operation) {
		String name = OpenApiNames.pascalCase(method.entry().name());
		String id = OpenApiNames.pascalCase(this.tag) + "_" + StringUtils.uncapitalize(name);
		operation.putArray("tags").add(this.tag);
		operation.put("operationId", this.operations.unique(id, path(method.entry().name()), ""));
		if (method.isIdempotent()) {
			operation.put("description", "The method is idempotent, so a call may be retried.");
		}
		if (this.anonymous) {
			ArrayNode alternatives = operation.putArray("security");
			alternatives.addObject();
			alternatives.addObject().putArray("bearer");
		}
		operation.putArray("parameters").addObject().put("$ref", "#/components/parameters/Timeout");
		// Also without arguments, because clients send no Content-Type without a body
		operation.putObject("requestBody")
			.put("required", true)
			.putObject("content")
			.putObject(PayloadCodecs.JSON)
			.set("schema", this.components.add(OpenApiTypes.ofArguments(arguments(method), name)));
		operation.set("responses", new OpenApiResponses(method, name, this.components).describe());
	}

	/** Return the request body in the form of the catalog's schemas. */
	private static ObjectNode arguments(OfferedMethod method) {
		ObjectNode arguments = JsonNodeFactory.instance.objectNode().put("additionalProperties", false);
		arguments.put(Keywords.TYPE_ID, method.entry().name()).putObject("properties").setAll(method.parameters());
		method.parameters().forEach((name, schema) -> {
			if (!schema.has(Keywords.OPTIONAL) && !OfferedMethod.allowsNull(schema)) {
				arguments.withArrayProperty("required").add(name);
			}
		});
		if (method.entry().request() != null) {
			arguments.set("$defs", method.entry().request().get("$defs"));
		}
		return arguments;
	}

}
