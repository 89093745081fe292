package io.rpcnet.internal.client.settings;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.context.properties.source.MutuallyExclusiveConfigurationPropertiesException;

import io.rpcnet.client.RpcClientProperties;
import io.rpcnet.internal.balancer.PeerIdentityPolicy;
import io.rpcnet.internal.balancer.discovery.FixedAddress;
import io.rpcnet.internal.cluster.metadata.NodeDescriber;
import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.net.HostAndPort;
import io.rpcnet.internal.settings.BoundProperties;
import io.rpcnet.internal.settings.ConfigurableNames;
import io.rpcnet.internal.settings.PropertyChecks;
import io.rpcnet.internal.settings.RelaxedName;
import io.rpcnet.internal.settings.RelaxedNameSource;
import io.rpcnet.internal.tls.HostNameVerification;

/**
 * Reads the settings under {@code rpcnet.client.contracts} for each imported contract.
 * Rejects impossible values, unknown methods, and near misses of a contract's name.
 *
 * @param client the settings, as bound
 * @param contracts the settings of single contracts, by the letters of their names
 * @param formats gives the MIME types of the known payload formats, if one other than the
 * default is used
 */
public record ContractSettingsReader(RpcClientProperties client, Map<String, RpcClientProperties.Contract> contracts,
		Supplier<List<String>> formats) {

	public static final String CLIENT = "rpcnet.client";

	public static final String CONTRACTS = PeerIdentityPolicy.CONTRACTS;

	/**
	 * Read the settings.
	 * @param keys all keys under {@code rpcnet.client.contracts}, including those that
	 * bind to nothing, such as a name with dots that is not in brackets
	 * @param imported gives the imported contracts, if there are keys
	 */
	public ClientSettings read(Map<String, Object> keys, Supplier<List<Contract>> imported) {
		ClientSettings common = new ClientSettings(PropertyChecks.positive(this.client.timeout(), CLIENT + ".timeout"),
				PropertyChecks.positive(this.client.waitForWorker(), CLIENT + ".wait-for-worker"),
				format(this.client.dataMimeType(), CLIENT + ".data-mime-type"), RetryPolicyReader.read(this.client),
				Map.of());
		if (keys.isEmpty()) {
			return common;
		}
		Map<String, Map<String, ContractMethod>> methods = new TreeMap<>();
		List<Contract> called = imported.get();
		for (Contract contract : called) {
			Map<String, ContractMethod> known = methods.computeIfAbsent(contract.name(), (name) -> new TreeMap<>());
			contract.methods().forEach((method) -> known.put(method.name(), method));
		}
		ConfigurableNames names = new ConfigurableNames(CONTRACTS, "imported contracts", methods.keySet(),
				"If the entry is for another application, move it out of the shared configuration. "
						+ "Import a contract with @ImportRpcClients. For an HTTP client, set 'protocol' under the name in the @RpcContract of its interface, or else under its simple name. "
						+ "In YAML, write a name with dots as "
						+ "\"[text.WordCount]\". In an environment variable, write it as TEXTWORDCOUNT.");
		Map<String, ContractSettings> contracts = new HashMap<>();
		UncalledContracts uncalled = uncalled(keys, called);
		names.namesByKey(keys.keySet().stream().filter((key) -> !uncalled.names().containsKey(key)).toList())
			.forEach((key, name) -> contracts.merge(name,
					read(common, name, key, methods.getOrDefault(name, Map.of()), keys.get(key)),
					ContractSettings::withMethodsOf));
		return new ClientSettings(common.timeout(), common.waitForWorker(), common.dataMimeType(), common.retry(),
				contracts, uncalled);
	}

	private UncalledContracts uncalled(Map<String, Object> keys, List<Contract> called) {
		Map<String, List<String>> names = new TreeMap<>();
		keys.forEach((key, value) -> names.put(key, UncalledContracts.namesOf(key, value).toList()));
		names.values()
			.removeIf((meant) -> called.stream().anyMatch((contract) -> UncalledContracts.mayMean(meant, contract)));
		return new UncalledContracts(names,
				names.keySet()
					.stream()
					.flatMap((key) -> Stream.ofNullable(this.contracts.get(RelaxedName.of(key).letters())))
					.flatMap((contract) -> Stream.ofNullable(contract.token()))
					.flatMap((token) -> Stream.ofNullable(token.provider()))
					.collect(Collectors.toSet()));
	}

	private ContractSettings read(ClientSettings common, String name, String key, Map<String, ContractMethod> methods,
			@Nullable Object keys) {
		RpcClientProperties.Contract set = Objects.requireNonNullElseGet(
				this.contracts.get(RelaxedName.of(name).letters()),
				() -> BoundProperties.defaults(CONTRACTS, RpcClientProperties.Contract.class));
		String path = ConfigurableNames.key(CONTRACTS, key);
		ConfigurableNames.requireComponents(keys, RpcClientProperties.Contract.class, path, "a contract");
		ConfigurableNames.requireComponents(retry(keys), RpcClientProperties.ContractRetry.class, path + ".retry",
				"retries");
		requireNoTagsOfAddresses(set, path);
		return new ContractSettings(common.timeout(),
				(set.timeout() != null) ? PropertyChecks.positive(set.timeout(), path + ".timeout") : null,
				(set.waitForWorker() != null) ? PropertyChecks.positive(set.waitForWorker(), path + ".wait-for-worker")
						: common.waitForWorker(),
				(set.dataMimeType() != null) ? format(set.dataMimeType(), path + ".data-mime-type")
						: common.dataMimeType(),
				tags(set.tags(), path), servers(set.addresses(), path + ".addresses"),
				methods(name, path + ".methods", methods, RelaxedNameSource.methodKeys(keys), set.methods()),
				set.token(), set.serviceId(), set.port(), RetryPolicyReader.read(common.retry(), set, path),
				set.peerIdentities(),
				HostNameVerification.of(this.client.ssl()).ofContract(set.peerIdentities()).isEnabled());
	}

	private static Map<String, RpcClientProperties.Method> methods(String contract, String path,
			Map<String, ContractMethod> declared, Map<String, Object> keys,
			Map<String, RpcClientProperties.Method> set) {
		Map<String, RpcClientProperties.Method> methods = new HashMap<>();
		ConfigurableNames known = new ConfigurableNames(path, "methods of '%s'".formatted(contract), declared.keySet(),
				"");
		known.namesByKey(keys.keySet()).forEach((key, name) -> {
			String methodPath = ConfigurableNames.key(path, key);
			ConfigurableNames.requireComponents(keys.get(key), RpcClientProperties.Method.class, methodPath,
					"a method");
			ConfigurableNames.requireComponents(retry(keys.get(key)), RpcClientProperties.MethodRetry.class,
					methodPath + ".retry", "retries of a method");
			RpcClientProperties.Method method = set.get(RelaxedName.of(name).letters());
			if (method != null) {
				methods.put(name, checked(method, declared.get(name), methodPath));
			}
		});
		return methods;
	}

	private static RpcClientProperties.Method checked(RpcClientProperties.Method method,
			@Nullable ContractMethod declared, String path) {
		if (method.timeout() != null) {
			PropertyChecks.positive(method.timeout(), path + ".timeout");
		}
		tags(method.tags(), path);
		RetryPolicyReader.read(RetryPolicy.DEFAULT, method, path);
		if (declared != null && !declared.idempotent()) {
			RetryPolicyReader.requireIdempotent(method, declared.route(), path);
		}
		return method;
	}

	private static @Nullable Object retry(@Nullable Object keys) {
		return (keys instanceof Map<?, ?> set) ? set.get("retry") : null;
	}

	private static void requireNoTagsOfAddresses(RpcClientProperties.Contract set, String path) {
		if (set.addresses().isEmpty()) {
			return;
		}
		MutuallyExclusiveConfigurationPropertiesException.throwIfMultipleNonNullValuesIn((entries) -> {
			entries.put(path + ".addresses", set.addresses());
			entries.put(path + ".tags", set.tags().isEmpty() ? null : set.tags());
			set.methods()
				.forEach((key, method) -> entries.put(ConfigurableNames.key(path + ".methods", key) + ".tags",
						method.tags().isEmpty() ? null : method.tags()));
		});
	}

	private static Map<String, String> tags(Map<String, String> tags, String path) {
		tags.forEach((name, value) -> {
			if (!NodeDescriber.isTag(name, value)) {
				throw new InvalidConfigurationPropertyValueException(ConfigurableNames.key(path + ".tags", name), value,
						"Expected a name and a value without spaces, commas or equals signs.");
			}
		});
		return tags;
	}

	static List<String> servers(List<String> addresses, String key) {
		return parse(addresses, key, (text) -> {
			HostAndPort name = FixedAddress.dnsName(text);
			return (name != null) ? "dns:" + name : Objects.toString(HostAndPort.parse(text), null);
		}, "For all addresses of a name, write dns:host:port.").stream().distinct().toList();
	}

	/**
	 * Read the addresses of directors.
	 * @param key the property that has them, for messages
	 * @throws InvalidConfigurationPropertyValueException if one is not {@code host:port}
	 */
	public static List<HostAndPort> addresses(List<String> addresses, String key) {
		return parse(addresses, key, HostAndPort::parse, "All addresses of the host are used, without 'dns:'.");
	}

	private static <T> List<T> parse(List<String> addresses, String key, Function<String, @Nullable T> parser,
			String advice) {
		List<T> read = new ArrayList<>();
		for (String text : addresses) {
			T address = parser.apply(text);
			if (address == null) {
				throw new InvalidConfigurationPropertyValueException("%s[%d]".formatted(key, read.size()), text,
						"Expected host:port, with an IPv6 host in brackets. " + advice);
			}
			read.add(address);
		}
		return read;
	}

	private String format(String mimeType, String key) {
		if (PayloadCodecs.CBOR.equalsIgnoreCase(mimeType.trim())) {
			return PayloadCodecs.CBOR;
		}
		List<String> known = this.formats.get();
		try {
			String format = PayloadCodecs.find(mimeType, known);
			if (format != null) {
				return format;
			}
		}
		catch (IllegalArgumentException ex) {
			throw new InvalidConfigurationPropertyValueException(key, mimeType, String.valueOf(ex.getMessage()));
		}
		throw new InvalidConfigurationPropertyValueException(key, mimeType,
				"No payload format has this MIME type. Supported: %s.".formatted(String.join(", ", known)));
	}

}
