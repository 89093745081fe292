package io.rpcnet.test;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.env.Environment;
import org.springframework.util.Assert;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

import io.rpcnet.internal.schema.ContractDescription;

/**
 * Compares the contracts of an application with those in the file, or writes them to it.
 */
final class ContractCheck {

	private static final Logger logger = LoggerFactory.getLogger(ContractCheck.class);

	private static final String FAILURE = """
			This application has changed in a way that breaks its callers:
			* %s
			Revert these changes, or export the old version of the contract alongside the new version.
			If no caller is affected, run the tests with RPC_CONTRACTS=write and commit the updated %s.""";

	private ContractCheck() {
	}

	/**
	 * Run the check.
	 * @param exported the contracts that the application exports
	 * @param environment determines whether to write the file
	 * @return what breaks callers, or an empty string
	 */
	static String run(ExportedContracts exported, Environment environment) {
		String mode = environment.getProperty("rpc.contracts");
		if (mode != null) {
			Assert.state("write".equals(mode),
					() -> "RPC_CONTRACTS is '%s'. Set it to 'write' to update %s, or unset it to run the check."
						.formatted(mode, ContractFile.NAME));
			write(exported);
			return "";
		}
		KnownContracts known = ContractFile.read(exported.application().getClassLoader());
		return (known != null && known.belongsTo(exported.application())) ? compare(known, exported) : "";
	}

	private static void write(ExportedContracts exported) {
		SortedMap<String, JsonNode> contracts = exported.describe();
		if (!contracts.isEmpty() || ContractFile.read(exported.application().getClassLoader()) != null) {
			Path file = ContractFile.write(Path.of("").toAbsolutePath(),
					(before) -> merge(before, contracts, exported));
			logger.info("Wrote {}", file);
		}
	}

	private static KnownContracts merge(@Nullable KnownContracts before, SortedMap<String, JsonNode> contracts,
			ExportedContracts exported) {
		if (before != null && !before.belongsTo(exported.application())) {
			logger.warn("{} contains the contracts of {}, so the contracts of {} were not written.", ContractFile.NAME,
					before.application(), exported.application().getName());
			return before;
		}
		SortedMap<String, JsonNode> all = new TreeMap<>(contracts);
		if (before != null) {
			exported.unstarted(before.contracts()).forEach(all::putIfAbsent);
		}
		return new KnownContracts(exported.application().getName(), all);
	}

	private static String compare(KnownContracts known, ExportedContracts exported) {
		Map<String, JsonNode> current = exported.describe();
		Map<String, JsonNode> expected = new TreeMap<>(known.contracts());
		expected.keySet().removeAll(exported.unstarted(expected).keySet());
		ContractComparison.Result result = ContractComparison.compare(expected, current);
		result.warnings().forEach((warning) -> logger.warn("{}", warning));
		List<String> changes = result.breaking();
		if (expected.values().stream().anyMatch((contract) -> new ContractDescription(contract).format() == 1)) {
			logger.warn("{} has an older format without exact types and constraints, so the check misses changes "
					+ "to them. Run the tests with RPC_CONTRACTS=write to upgrade it.", ContractFile.NAME);
		}
		else if (changes.isEmpty() && !text(current).equals(text(expected))) {
			logger.warn(
					"{} does not contain the latest additions to the contracts, so the check cannot detect "
							+ "their removal. Run the tests with RPC_CONTRACTS=write before you release them.",
					ContractFile.NAME);
		}
		return changes.isEmpty() ? "" : FAILURE.formatted(String.join("\n* ", changes), ContractFile.NAME);
	}

	// A number that was read from the file may have another class than the same new
	// number
	private static String text(Map<String, JsonNode> contracts) {
		return ContractText.of(JsonNodeFactory.instance.objectNode().setAll(contracts));
	}

}
