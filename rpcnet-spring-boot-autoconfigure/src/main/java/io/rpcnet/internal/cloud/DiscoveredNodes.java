package io.rpcnet.internal.cloud;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.slf4j.LoggerFactory;
import org.springframework.cloud.client.ServiceInstance;

import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeContract;
import io.rpcnet.cluster.NodeRole;
import io.rpcnet.internal.balancer.discovery.NodeDiscovery.ServedContract;
import io.rpcnet.internal.balancer.discovery.PollingMembership;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.log.WarningThrottle;
import io.rpcnet.internal.net.HostAndPort;

/**
 * Nodes that come from a service registry of Spring Cloud. The registry is asked every
 * two seconds, and when it announces a change. If it fails, the known nodes stay.
 */
public final class DiscoveredNodes extends PollingMembership {

	private static final Duration INTERVAL = Duration.ofSeconds(2);

	// Consul allows only letters, digits, '-' and '_' in the names of metadata
	private static final String PLAIN_RPC_PORT = "rpcnet-port";

	private static final String PLAIN_TAGS = "tags-";

	private final List<ServedContract> contracts;

	private final Function<String, List<ServiceInstance>> registry;

	private final WarningThrottle warnings = new WarningThrottle(LoggerFactory.getLogger(DiscoveredNodes.class));

	/**
	 * Start to ask the registry.
	 * @param contracts the contracts, each with the service that exports it
	 * @param registry returns the instances of a service, and may block
	 */
	public DiscoveredNodes(List<ServedContract> contracts, Function<String, List<ServiceInstance>> registry) {
		this.contracts = List.copyOf(contracts);
		this.registry = registry;
		begin(INTERVAL, Duration.ZERO);
	}

	@Override
	protected void refresh() {
		try {
			replace(find());
		}
		catch (RuntimeException ex) {
			this.warnings.warn("{} failed, so calls still go to the nodes that it last returned: {}",
					"Spring Cloud's discovery client", String.valueOf(ex));
		}
	}

	private Map<String, Node> find() {
		Map<String, List<ServedContract>> services = this.contracts.stream()
			.collect(Collectors.groupingBy(ServedContract::serviceId));
		Map<String, Node> found = new LinkedHashMap<>();
		services.forEach(
				(service, served) -> this.registry.apply(service).forEach((instance) -> add(instance, served, found)));
		return found;
	}

	private void add(ServiceInstance instance, List<ServedContract> served, Map<String, Node> found) {
		Map<String, String> metadata = (instance.getMetadata() != null) ? instance.getMetadata() : Map.of();
		String port = metadata.getOrDefault(MemberInstance.RPC_PORT,
				metadata.getOrDefault(PLAIN_RPC_PORT, String.valueOf(served.get(0).port())));
		String host = instance.getHost().contains(":") ? "[%s]".formatted(instance.getHost()) : instance.getHost();
		String address = host + ":" + port;
		if (HostAndPort.parse(address) == null) {
			this.warnings.warn("Ignoring an instance of the service '{}': {}", Printable.text(instance.getServiceId()),
					"'%s' is not host:port".formatted(Printable.text(address)));
			return;
		}
		Map<String, String> tags = tags(metadata, PLAIN_TAGS);
		tags.putAll(tags(metadata, MemberInstance.TAGS));
		String label = instance.getServiceId() + "@" + address;
		String id = id((instance.getInstanceId() != null) ? instance.getInstanceId() : address, label, found);
		found.put(id, Node.builder(id, label)
			.role(NodeRole.WORKER)
			.zone(metadata.get("zone"))
			.region(metadata.get("region"))
			.rpcAddress(address)
			.contracts(
					served.stream().map((contract) -> new NodeContract(contract.name(), contract.version())).toList())
			.applicationVersion(metadata.get("version"))
			.tags(tags)
			.build());
	}

	private static Map<String, String> tags(Map<String, String> metadata, String prefix) {
		Map<String, String> tags = new LinkedHashMap<>();
		metadata.forEach((name, value) -> {
			if (name.startsWith(prefix)) {
				tags.put(name.substring(prefix.length()), value);
			}
		});
		return tags;
	}

	// Ids of Consul are unique on one host only. The first node with an id keeps it, even
	// if the registry later lists the nodes in another order
	private String id(String id, String label, Map<String, Node> found) {
		String unique = id + "/" + label;
		boolean taken = Stream.of(known(), found)
			.map((nodes) -> nodes.get(id))
			.anyMatch((other) -> other != null && !other.label().equals(label));
		return (taken || known().containsKey(unique)) ? unique : id;
	}

}
