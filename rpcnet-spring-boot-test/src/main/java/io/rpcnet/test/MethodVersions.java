package io.rpcnet.test;

import java.util.function.Consumer;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.rpcnet.internal.schema.ContractDescription;

/**
 * A method as callers know it, and as the application exports it now.
 *
 * @param name the name of the method
 * @param known the contract that callers know
 * @param current the current contract
 */
record MethodVersions(String name, ContractDescription known, ContractDescription current) {

	private static final Consumer<ObjectNode> UNCHANGED = (schema) -> {
	};

	JsonNode before() {
		return this.known.method(this.name);
	}

	JsonNode now() {
		return this.current.method(this.name);
	}

	/**
	 * Return a value of the method that callers know.
	 */
	PayloadValue before(JsonNode value) {
		return PayloadValue.of(this.known.extract(before(), value, UNCHANGED));
	}

	/**
	 * Return an argument that callers know.
	 */
	PayloadValue argumentBefore(JsonNode argument) {
		return before(isCoarse() ? LegacyContractFormat.withNull(argument) : argument);
	}

	/**
	 * Return a value of the current method, as exactly as the known contract is
	 * described.
	 */
	PayloadValue now(JsonNode value) {
		return PayloadValue.of(isCoarse() ? LegacyContractFormat.extract(this.current, now(), value)
				: this.current.extract(now(), value, UNCHANGED));
	}

	/**
	 * Return whether the known contract has the {@link LegacyContractFormat first
	 * format}.
	 */
	boolean isCoarse() {
		return this.known.format() == 1;
	}

}
