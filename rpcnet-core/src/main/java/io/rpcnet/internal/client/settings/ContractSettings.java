package io.rpcnet.internal.client.settings;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.rpcnet.client.RpcClientProperties;
import io.rpcnet.internal.balancer.discovery.FixedAddress;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.settings.ConfigurableNames;

/**
 * The settings of one contract. A call may override them.
 *
 * @param clientTimeout the time limit of all clients, which applies last
 * @param timeout the time limit of this contract, or null
 * @param waitForWorker how long a call waits for a node, or null when that is not set
 * @param dataMimeType the payload format
 * @param tags the tags that the node must have
 * @param addresses fixed addresses of the contract, as host:port or dns:host:port; empty
 * to follow membership
 * @param methods the settings of single methods, by the name of the Java method
 * @param token the token of the contract's calls, or null for that of all contracts
 * @param serviceId the service that exports the contract, or null when that is not set
 * @param port the RPC port of the service's instances
 * @param retry when calls are retried
 * @param peerIdentities the names of the certificates that may serve it; empty for any
 * @param verifyHostNames whether certificates must match the hosts of the addresses
 */
public record ContractSettings(Duration clientTimeout, @Nullable Duration timeout, @Nullable Duration waitForWorker,
		String dataMimeType, Map<String, String> tags, List<String> addresses,
		Map<String, RpcClientProperties.Method> methods, RpcClientProperties.@Nullable Token token,
		@Nullable String serviceId, int port, RetryPolicy retry, List<String> peerIdentities, boolean verifyHostNames) {

	public ContractSettings {
		tags = Map.copyOf(tags);
		addresses = List.copyOf(addresses);
		methods = Map.copyOf(methods);
	}

	/**
	 * Return the settings of a method. A time limit that is set for the method itself,
	 * here or in its annotation, covers a whole stream.
	 * @param chosen the tags that the client was created with; empty to use the
	 * configured ones
	 */
	public CallSettings of(ContractMethod method, Map<String, String> chosen) {
		RpcClientProperties.Method own = this.methods.get(method.name());
		Map<String, String> set = (own != null && !own.tags().isEmpty()) ? own.tags() : this.tags;
		Map<String, String> used = chosen.isEmpty() ? set : chosen;
		String path = methodKey(method);
		RetryPolicy policy = ((own != null) ? RetryPolicyReader.read(this.retry, own, path) : this.retry).of(method);
		if (own != null && own.timeout() != null) {
			return new CallSettings(own.timeout(), path + ".timeout", true, used, policy);
		}
		if (this.timeout != null && !ContractMethod.NO_TIMEOUT.equals(method.timeout())) {
			return new CallSettings(this.timeout, key(method) + ".timeout", false, used, policy);
		}
		Duration annotated = method.timeout();
		return (annotated != null) ? new CallSettings(annotated, "@RpcMethod(timeout)", true, used, policy)
				: new CallSettings(this.clientTimeout, CallSettings.CLIENT_TIMEOUT, false, used, policy);
	}

	/**
	 * Add the methods that are configured under another spelling of the contract's name.
	 */
	ContractSettings withMethodsOf(ContractSettings other) {
		Map<String, RpcClientProperties.Method> all = new HashMap<>(this.methods);
		all.putAll(other.methods);
		return new ContractSettings(this.clientTimeout, this.timeout, this.waitForWorker, this.dataMimeType, this.tags,
				this.addresses, all, this.token, this.serviceId, this.port, this.retry, this.peerIdentities,
				this.verifyHostNames);
	}

	private static String methodKey(ContractMethod method) {
		return "%s.methods.%s".formatted(key(method), method.name());
	}

	private static String key(ContractMethod method) {
		return ConfigurableNames.key(ContractSettingsReader.CONTRACTS, method.service());
	}

	/** Return the fixed addresses of the contract; empty to follow membership. */
	public List<FixedAddress> fixedAddresses() {
		return this.addresses.stream()
			.map((address) -> FixedAddress.of(address, this.dataMimeType, this.verifyHostNames))
			.toList();
	}

}
