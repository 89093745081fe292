package io.rpcnet.internal.client.settings;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * The settings of all contracts, and of single ones.
 *
 * @param timeout the time limit of a call, or for the first item of a stream
 * @param waitForWorker how long a call waits for a node, or null when that is not set
 * @param dataMimeType the payload format that connections announce
 * @param retry when calls are retried
 * @param contracts the settings of single contracts, by name
 * @param uncalled the entries that apply to no imported contract
 */
public record ClientSettings(Duration timeout, @Nullable Duration waitForWorker, String dataMimeType, RetryPolicy retry,
		Map<String, ContractSettings> contracts, UncalledContracts uncalled) {

	public ClientSettings {
		timeout = CallSettings.capped(timeout);
		contracts = Map.copyOf(contracts);
	}

	public ClientSettings(Duration timeout, @Nullable Duration waitForWorker, String dataMimeType, RetryPolicy retry,
			Map<String, ContractSettings> contracts) {
		this(timeout, waitForWorker, dataMimeType, retry, contracts, UncalledContracts.NONE);
	}

	/** Return the settings of a contract: its own, or else those of all contracts. */
	public ContractSettings contract(String name) {
		ContractSettings own = this.contracts.get(name);
		return (own != null) ? own : new ContractSettings(this.timeout, null, this.waitForWorker, this.dataMimeType,
				Map.of(), List.of(), Map.of(), null, null, 0, this.retry, List.of(), true);
	}

	public boolean hasAddresses() {
		return this.contracts.values().stream().anyMatch((contract) -> !contract.addresses().isEmpty());
	}

}
