package io.rpcnet.client;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.core.env.Environment;

import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.internal.balancer.discovery.DirectorNodes;
import io.rpcnet.internal.balancer.discovery.NodeDirectory;
import io.rpcnet.internal.balancer.discovery.NodeDiscovery;
import io.rpcnet.internal.client.settings.ClientSettings;
import io.rpcnet.internal.client.settings.ContractSettings;
import io.rpcnet.internal.client.settings.ContractSettingsReader;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.export.ServiceBeans;
import io.rpcnet.internal.injection.FeignClients;
import io.rpcnet.internal.injection.ImportedContract;
import io.rpcnet.internal.injection.OwnListener;
import io.rpcnet.internal.net.HostAndPort;
import io.rpcnet.internal.settings.ConfigurableNames;

/**
 * The configured source of the nodes that typed clients call: directors, gossip, Spring
 * Cloud, or none.
 *
 * @param properties the properties under {@code rpcnet.client}
 * @param directors the directors that all calls go to, or none
 * @param settings the settings of the contracts
 * @param environment the environment of the application
 * @param membership the membership, missing outside of a cluster
 * @param registry the service registry, missing without Spring Cloud
 * @param imports the contracts that have a client bean
 * @param beans contains the application's own services and HTTP clients
 */
record NodeSource(RpcClientProperties properties, List<HostAndPort> directors, ClientSettings settings,
		Environment environment, ObjectProvider<ClusterMembership> membership, ObjectProvider<NodeDiscovery> registry,
		ObjectProvider<ImportedContract> imports, ConfigurableListableBeanFactory beans) {

	/** Return whether the nodes are the members of this node's cluster. */
	boolean isGossip() {
		return this.directors.isEmpty() && this.properties.discovery() == RpcClientProperties.Discovery.GOSSIP;
	}

	/** Start service discovery. */
	NodeDirectory open() {
		return discover().withUnstarted(unstartedContracts());
	}

	// The routes cannot be used, because the services may be waiting for these clients
	private Predicate<String> unstartedContracts() {
		OwnListener listener = new OwnListener(this.beans);
		Set<String> own = listener.isYetToStart() ? ServiceBeans.contractNames(this.beans) : Set.of();
		return (contract) -> own.contains(contract) && listener.isYetToStart();
	}

	private NodeDirectory discover() {
		if (!this.directors.isEmpty()) {
			return new NodeDirectory(new DirectorNodes(this.directors), null);
		}
		return switch (this.properties.discovery()) {
			case GOSSIP -> members(this.membership.getIfAvailable());
			case STATIC -> new NodeDirectory(null, "'rpcnet.client.discovery' is 'static'");
			case SPRING_CLOUD -> new NodeDirectory(
					this.registry.getIfAvailable(NodeSource::withoutDiscovery).follow(discovered()), null);
		};
	}

	private NodeDirectory members(@Nullable ClusterMembership members) {
		boolean enabled = members != null
				|| Binder.get(this.environment).bind("rpcnet.cluster.enabled", Boolean.class).orElse(true);
		return new NodeDirectory(members, enabled ? null : "'rpcnet.cluster.enabled' is false");
	}

	private List<NodeDiscovery.ServedContract> discovered() {
		return this.imports.stream()
			.map(ImportedContract::read)
			.filter((contract) -> this.settings.contract(contract.name()).addresses().isEmpty())
			.map(this::served)
			.toList();
	}

	private static NodeDiscovery withoutDiscovery() {
		throw new FailureAnalyzedException(
				"'rpcnet.client.discovery' is 'spring-cloud', but Spring Cloud is not on the classpath.",
				"Add org.springframework.cloud:spring-cloud-commons, in a version that is compatible with "
						+ "your Spring Boot version, and the discovery client of your registry.");
	}

	private NodeDiscovery.ServedContract served(Contract contract) {
		ContractSettings own = this.settings.contract(contract.name());
		String service = (own.serviceId() != null) ? own.serviceId()
				: new FeignClients(this.beans).serviceId(contract.type());
		if (service == null) {
			throw new FailureAnalyzedException(
					"No service is configured for '%s', but 'rpcnet.client.discovery' is 'spring-cloud'."
						.formatted(contract.name()),
					"Set '%s.service-id', or 'addresses' under the same prefix."
						.formatted(ConfigurableNames.key(ContractSettingsReader.CONTRACTS, contract.name())));
		}
		return new NodeDiscovery.ServedContract(contract.name(), contract.version(), service, own.port());
	}

}
