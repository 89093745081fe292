package io.rpcnet.test;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import io.rpcnet.internal.schema.ContractDescription;

/**
 * The contracts of an application as its callers know them, which a file in the project
 * keeps.
 *
 * @param application the name of the application's main class
 * @param contracts the description of each contract, by its name and version, such as
 * {@code shop.Orders v1}
 */
record KnownContracts(String application, SortedMap<String, JsonNode> contracts) {

	// The limits of constraints are exact
	private static final JsonMapper READER = JsonMapper.builder()
		.enable(JsonNodeFeature.USE_BIG_DECIMAL_FOR_FLOATS)
		.build();

	KnownContracts {
		contracts = Collections.unmodifiableSortedMap(new TreeMap<>(contracts));
	}

	/**
	 * Read the content of a file.
	 * @throws IllegalArgumentException if it is not such a file, with the reason
	 */
	static KnownContracts parse(byte[] content) {
		Assert.isTrue(
				new String(content, StandardCharsets.UTF_8).lines().noneMatch((line) -> line.startsWith("<<<<<<<")),
				"it has an unresolved merge conflict");
		try {
			JsonNode root = READER.readTree(content);
			Assert.isTrue(root.path("application").isString() && root.path("contracts").isObject(),
					"it must contain the fields 'application' and 'contracts'");
			SortedMap<String, JsonNode> contracts = new TreeMap<>();
			for (Map.Entry<String, JsonNode> contract : root.get("contracts").properties()) {
				Assert.isTrue(contract.getValue().path("methods").isObject(),
						() -> "'%s' must contain the field 'methods'".formatted(contract.getKey()));
				Assert.isTrue(new ContractDescription(contract.getValue()).format() <= ContractDescription.FORMAT,
						() -> "a newer version of RpcNet wrote '%s'".formatted(contract.getKey()));
				contracts.put(contract.getKey(), contract.getValue());
			}
			return new KnownContracts(root.get("application").asString(), contracts);
		}
		catch (JacksonException ex) {
			throw new IllegalArgumentException("it is not valid JSON%s: %s".formatted(
					(ex.getLocation() != null) ? " in line " + ex.getLocation().getLineNr() : "",
					ex.getOriginalMessage()), ex);
		}
	}

	/**
	 * Return whether these are the contracts of an application. Its main class may have
	 * another name by now.
	 */
	boolean belongsTo(Class<?> application) {
		return this.application.equals(application.getName())
				|| !ClassUtils.isPresent(this.application, application.getClassLoader());
	}

	/**
	 * Return the text of the file, which is the same for the same contracts.
	 */
	String toText() {
		ObjectNode root = JsonNodeFactory.instance.objectNode().put("application", this.application);
		root.putObject("contracts").setAll(this.contracts);
		return ContractText.of(root);
	}

}
