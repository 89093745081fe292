package io.rpcnet.internal.http.openapi;

import org.springframework.http.HttpStatus;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.rpcnet.internal.export.Catalog;
import io.rpcnet.internal.schema.Keywords;
import io.rpcnet.internal.web.HttpFailures;

/**
 * The schemas of the problem details that the gateway sends.
 */
final class OpenApiProblems {

	private static final JsonNode PROBLEM = JsonMapper.shared().readTree("""
			{
			  "type": "object",
			  "description": "Problem details, as in RFC 9457.",
			  "properties": {
			    "type": { "type": "string", "description": "Identifies the error." },
			    "title": { "type": "string", "description": "The name of the HTTP status." },
			    "status": { "type": "integer", "format": "int32" },
			    "detail": { "type": "string", "description": "The message. Usually missing with a 5xx status." },
			    "details": { "description": "The data of the error, depending on its type. Only with a 4xx status." },
			    "requestId": { "type": "string", "description": "Identifies the call in logs." },
			    "retryable": { "type": "boolean", "description": "Whether the call may be retried." }
			  },
			  "required": ["type", "title", "status", "requestId", "retryable"]
			}""");

	private OpenApiProblems() {
	}

	/** Return the schema of any problem. */
	static ObjectNode general() {
		return (ObjectNode) PROBLEM.deepCopy();
	}

	/** Return the problem of a business error, in the form of the catalog's schemas. */
	static ObjectNode of(Catalog.ErrorEntry error, HttpStatus status) {
		String name = OpenApiNames.pascalCase(error.type().substring(error.type().lastIndexOf('/') + 1));
		ObjectNode problem = general().put("title", name + "Problem").put(Keywords.TYPE_ID, error.type());
		ObjectNode properties = problem.withObjectProperty("properties");
		properties.withObjectProperty("type").put("const", HttpFailures.relativeUri(error.type()).toString());
		properties.withObjectProperty("status").putArray("examples").add(status.value());
		if (error.details() instanceof ObjectNode details && !details.path("properties").isEmpty()) {
			ObjectNode copy = properties.putObject("details").setAll(details);
			copy.put("title", name + "Details").put(Keywords.TYPE_ID, error.type());
			problem.set("$defs", details.get("$defs")).withArrayProperty("required").add("details");
		}
		return problem;
	}

}
