package io.rpcnet.test;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;

import jakarta.validation.Validation;
import jakarta.validation.Validator;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.schema.ContractSchemas;

/**
 * Describes and compares contracts.
 */
final class Descriptions {

	static final Validator VALIDATOR = Validation.buildDefaultValidatorFactory().getValidator();

	private static final ContractSchemas SCHEMAS = new ContractSchemas(PayloadCodecs.jsonMapper(),
			new StaticListableBeanFactory(Map.of("validator", VALIDATOR)));

	private Descriptions() {
	}

	/**
	 * Describe a contract that stands for its own service, as it is read from the file.
	 */
	static ObjectNode of(Class<?> contract) {
		return of(contract, contract);
	}

	static ObjectNode of(Class<?> contract, Class<?> service) {
		TreeMap<String, JsonNode> contracts = new TreeMap<>(
				Map.of("Shop v1", SCHEMAS.describe(Contract.of(contract), service).json()));
		return (ObjectNode) KnownContracts
			.parse(new KnownContracts("Shop", contracts).toText().getBytes(StandardCharsets.UTF_8))
			.contracts()
			.get("Shop v1");
	}

	static ContractComparison.Result compare(JsonNode before, JsonNode now) {
		return ContractComparison.compare(Map.of("Shop v1", before), Map.of("Shop v1", now));
	}

	static ContractComparison.Result compare(Class<?> before, Class<?> now) {
		return compare(of(before), of(now));
	}

}
