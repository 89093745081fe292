package io.rpcnet.cloud;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;

import io.rpcnet.client.RpcClientAutoConfiguration;
import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.internal.balancer.discovery.NodeDiscovery;
import io.rpcnet.internal.balancer.discovery.NodeDiscovery.ServedContract;
import io.rpcnet.internal.cloud.DiscoveredNodes;
import io.rpcnet.internal.cloud.MemberDiscoveryClient;
import io.rpcnet.internal.lifecycle.ClientResource;

/**
 * Auto-configuration that lets typed clients discover nodes through a Spring Cloud
 * service registry, with {@code rpcnet.client.discovery=spring-cloud}.
 *
 * @since 0.1.0
 */
@AutoConfiguration(before = RpcClientAutoConfiguration.class)
@ConditionalOnClass(DiscoveryClient.class)
@ConditionalOnProperty(name = "rpcnet.client.discovery", havingValue = "spring-cloud")
public final class NodeDiscoveryAutoConfiguration {

	@Bean
	RegistryNodes rpcNodeDiscovery(ObjectProvider<DiscoveryClient> clients) {
		return new RegistryNodes(clients);
	}

	/**
	 * Asks each registry in turn, except this cluster.
	 */
	static final class RegistryNodes implements NodeDiscovery, ApplicationListener<HeartbeatEvent>, ClientResource {

		private final ObjectProvider<DiscoveryClient> clients;

		private final List<DiscoveredNodes> followed = new CopyOnWriteArrayList<>();

		RegistryNodes(ObjectProvider<DiscoveryClient> clients) {
			this.clients = clients;
		}

		@Override
		public ClusterMembership follow(List<ServedContract> contracts) {
			DiscoveredNodes nodes = new DiscoveredNodes(contracts, this::instances);
			this.followed.add(nodes);
			return nodes;
		}

		private List<ServiceInstance> instances(String service) {
			return this.clients.orderedStream()
				.filter(MemberDiscoveryClient::isRegistry)
				.map((client) -> client.getInstances(service))
				.filter((found) -> found != null && !found.isEmpty())
				.findFirst()
				.orElse(List.of());
		}

		@Override
		public void onApplicationEvent(HeartbeatEvent event) {
			this.followed.forEach(DiscoveredNodes::refreshSoon);
		}

		@Override
		public void close() {
			this.followed.forEach(DiscoveredNodes::close);
		}

	}

}
