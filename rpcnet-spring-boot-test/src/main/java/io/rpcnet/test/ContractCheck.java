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
 *
 * @param exported the contracts that the application exports
 */
record ContractCheck(ExportedContracts exported) {

	private static final Logger logger = LoggerFactory.getLogger(ContractCheck.class);

	private static final String FAILURE = """
			This application has changed in a way that breaks its callers:
			* %s
			Revert these changes, or export the old version of the contract alongside the new version.
			If no caller is affected, run the tests with RPC_CONTRACTS=write and commit the updated %s.""";

	/**
	 * Run the check.
	 * @param environment determines whether to write the file
	 * @return what breaks callers, or an empty string
	 */
	String run(Environment environment) {
		String mode = environment.getProperty("rpc.contracts");
		if (mode != null) {
			Assert.state("write".equals(mode),
					() -> "RPC_CONTRACTS is '%s'. Set it to 'write' to update %s, or unset it to run the check."
						.formatted(mode, ContractFile.NAME));
			write();
			return "";
		}
		KnownContracts known = ContractFile.read(this.exported.application().getClassLoader());
		return (known != null && known.belongsTo(this.exported.application())) ? compare(known) : "";
	}

	private void write() {
		SortedMap<String, JsonNode> contracts = this.exported.describe();
		if (!contracts.isEmpty() || ContractFile.read(this.exported.application().getClassLoader()) != null) {
			Path file = ContractFile.write(Path.of("").toAbsolutePath(), (before) -> merge(before, contracts));
			logger.info("Wrote {}", file);
		}
	}

	private KnownContracts merge(@Nullable KnownContracts before, SortedMap<String, JsonNode> contracts) {
		if (before != null && !before.belongsTo(this.exported.application())) {
			logger.warn("{} contains the contracts of {}, so the contracts of {} were not written.", ContractFile.NAME,
					before.application(), this.exported.application().getName());
			return before;
		}
		SortedMap<String, JsonNode> all = new TreeMap<>(contracts);
		if (before != null) {
			this.exported.unstarted(before.contracts()).forEach(all::putIfAbsent);
		}
		return new KnownContracts(this.exported.application().getName(), all);
	}

	private String compare(KnownContracts known) {
		Map<String, JsonNode> current = this.exported.describe();
		Map<String, JsonNode> expected = new TreeMap<>(known.contracts());
		expected.keySet().removeAll(this.exported.unstarted(expected).keySet());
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

	// A number that was read from the file may have another class than
	// the same new number
	private static String text(Map<String, JsonNode> contracts) {
		return ContractText.of(JsonNodeFactory.instance.objectNode().setAll(contracts));
	}

}
