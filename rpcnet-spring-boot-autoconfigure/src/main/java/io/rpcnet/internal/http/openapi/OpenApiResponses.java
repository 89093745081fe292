package io.rpcnet.internal.http.openapi;

import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import io.rpcnet.RpcStatus;
import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.contract.Interaction;
import io.rpcnet.internal.export.Catalog;
import io.rpcnet.internal.http.catalog.OfferedMethod;
import io.rpcnet.internal.schema.Keywords;

/**
 * Describes the responses of a method for OpenAPI.
 *
 * @param method the method
 * @param name its name in Pascal case
 * @param components receives the named schemas
 */
record OpenApiResponses(OfferedMethod method, String name, OpenApiComponents components) {

	ObjectNode describe() {
		ObjectNode responses = JsonNodeFactory.instance.objectNode();
		JsonNode result = this.method.entry().response();
		if (this.method.interaction() == Interaction.FIRE_AND_FORGET) {
			responses.putObject("202").put("description", "The call was accepted. Its outcome is not reported.");
		}
		else if (this.method.interaction() == Interaction.REQUEST_STREAM) {
			describeStream(Objects.requireNonNullElseGet(result, responses::objectNode), responses.putObject("200"));
		}
		else {
			describeResult(result, responses);
		}
		describeErrors(HttpStatus.NOT_FOUND, responses);
		describeErrors(HttpStatus.CONFLICT, responses);
		responses.putObject("default").put("$ref", "#/components/responses/Problem");
		return responses;
	}

	private void describeResult(@Nullable JsonNode result, ObjectNode responses) {
		if (result != null) {
			content(responses.putObject("200"), "The result.", PayloadCodecs.JSON).set("schema",
					this.components.add(OpenApiTypes.ofResponse(result, this.name + "Result")));
		}
		if (result == null || result.has(Keywords.OPTIONAL) || OfferedMethod.allowsNull(result)
				|| this.method.rawResult()) {
			responses.putObject("204").put("description", "The call succeeded without a result.");
		}
	}

	// Generated clients would parse the whole stream as JSON, unless it is binary
	private void describeStream(JsonNode item, ObjectNode response) {
		ObjectNode events = content(response,
				"Server-sent events. The data of an unnamed event is an item as JSON, which `x-item-schema` describes. "
						+ "The last event is `complete`, or `error` with a problem as its data.",
				MediaType.TEXT_EVENT_STREAM_VALUE);
		events.putObject("schema").put("type", "string").put("format", "binary");
		events.set("x-item-schema", this.components.add(OpenApiTypes.ofResponse(item, this.name + "Item")));
	}

	private void describeErrors(HttpStatus status, ObjectNode responses) {
		ArrayNode problems = responses.arrayNode();
		for (Catalog.ErrorEntry error : Objects.requireNonNullElse(this.method.entry().errors(),
				List.<Catalog.ErrorEntry>of())) {
			if (RpcStatus.NOT_FOUND.name().equals(error.status()) == (status == HttpStatus.NOT_FOUND)) {
				problems.add(this.components.add(OpenApiTypes.ofResponse(OpenApiProblems.of(error, status), "")));
			}
		}
		if (!problems.isEmpty()) {
			// RpcNet and errors that the method does not declare use the same statuses
			problems.addObject().put("$ref", OpenApiComponents.LOCATION + "Problem");
			content(responses.putObject(String.valueOf(status.value())),
					"A business error, or another problem with this status. Its `type` tells which.",
					MediaType.APPLICATION_PROBLEM_JSON_VALUE)
				.putObject("schema")
				.set("anyOf", problems);
		}
	}

	private static ObjectNode content(ObjectNode response, String description, String mediaType) {
		return response.put("description", description).putObject("content").putObject(mediaType);
	}

}
