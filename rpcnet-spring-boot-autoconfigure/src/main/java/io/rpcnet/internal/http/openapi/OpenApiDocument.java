package io.rpcnet.internal.http.openapi;

import java.util.List;
import java.util.function.Predicate;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.rpcnet.internal.http.catalog.HttpSettings;
import io.rpcnet.internal.http.catalog.OfferedContract;
import io.rpcnet.internal.log.Printable;

/**
 * Assembles an OpenAPI document from the parts that all contracts share, and an
 * {@link OpenApiContract} for each version of a contract.
 * <p>
 * The URL of the server is relative to that of the document. It is therefore right with
 * any context path or prefix of a proxy, and depends on no request header.
 *
 * @see "OpenAPI Specification 3.1"
 */
final class OpenApiDocument {

	private static final Logger logger = LoggerFactory.getLogger(HttpSettings.LOGGER);

	private static final String SHARED = """
			{
			  "openapi": "3.1.0",
			  "info": { "title": "", "version": "1" },
			  "servers": [{ "url": "", "description": "The directory of this document." }],
			  "security": [{ "bearer": [] }],
			  "tags": [],
			  "paths": {},
			  "components": {
			    "securitySchemes": { "bearer": { "type": "http", "scheme": "bearer" } },
			    "parameters": {
			      "Timeout": {
			        "name": "Rpcnet-Timeout",
			        "in": "header",
			        "description": "The timeout in milliseconds. By default, streams have none, and other calls that of the node.",
			        "schema": { "type": "integer", "format": "int32", "minimum": 0 }
			      }
			    },
			    "responses": {
			      "Problem": {
			        "description": "The call failed.",
			        "headers": {
			          "Retry-After": {
			            "description": "With 429 and 503, the seconds to wait before a retry.",
			            "schema": { "type": "integer", "format": "int32" }
			          }
			        },
			        "content": {
			          "application/problem+json": { "schema": { "$ref": "#/components/schemas/Problem" } }
			        }
			      }
			    },
			    "schemas": {}
			  }
			}""";

	private final ObjectNode json = (ObjectNode) JsonMapper.shared().readTree(SHARED);

	private final OpenApiNames names;

	private final OpenApiNames operations;

	private OpenApiDocument(String title, String path, List<OfferedContract> contracts, Predicate<String> anonymous,
			OpenApiNames names, OpenApiNames operations) {
		this.names = names;
		this.operations = operations;
		names.unique("Problem", "", "");
		// "." would end with a slash, and each path begins with one
		this.json.withObject("/servers/0").put("url", ".." + path.substring(path.lastIndexOf('/')));
		this.json.withObjectProperty("info").put("title", title);
		this.json.withObject("/components/schemas").set("Problem", OpenApiProblems.general());
		contracts.forEach((contract) -> add(contract, anonymous.test(contract.name())));
	}

	/**
	 * Create a document.
	 * @param path the base path
	 * @param anonymous tells whether a contract may be called without authentication
	 */
	static ObjectNode of(String title, String path, List<OfferedContract> contracts, Predicate<String> anonymous) {
		OpenApiDocument document = new OpenApiDocument(title, path, contracts, anonymous, new OpenApiNames(),
				new OpenApiNames());
		if (!document.names.collisions().isEmpty() || !document.operations.collisions().isEmpty()) {
			// Otherwise, the plain name would move to whichever comes first
			document = new OpenApiDocument(title, path, contracts, anonymous, document.names.reset(),
					document.operations.reset());
		}
		warnAboutCollisions("schemas", document.names);
		warnAboutCollisions("operations", document.operations);
		return document.json;
	}

	// Nothing tells which of two is the newer one, so neither can keep the name
	private static void warnAboutCollisions(String kind, OpenApiNames names) {
		if (!names.collisions().isEmpty()) {
			logger.warn(
					"Different {} of the OpenAPI document have the same name, so they get a suffix, also "
							+ "in generated clients. Rename one class or method for each of {}",
					kind, Printable.text(names.collisions()));
		}
	}

	private void add(OfferedContract offered, boolean anonymous) {
		String name = offered.name() + ((offered.version() > 1) ? ".v" + offered.version() : "");
		OpenApiComponents components = new OpenApiComponents(name, this.names);
		OpenApiContract contract = new OpenApiContract(offered, name, anonymous, this.operations, components);
		ObjectNode tag = this.json.withArrayProperty("tags").addObject().put("name", name);
		try {
			this.json.withObjectProperty("paths").setAll(contract.describeMethods());
			this.json.withObject("/components/schemas").setAll(components.schemas());
		}
		catch (RuntimeException ex) {
			// The description from one worker must not cost the other contracts theirs
			tag.put("description", "This contract cannot be described. The log of the node has the reason.");
			logger.warn("The OpenAPI document omits the methods of '{}' (version {}): {}",
					Printable.text(offered.name()), offered.version(), Printable.text(ex));
		}
	}

}
