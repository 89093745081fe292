package io.rpcnet.cluster;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;

import io.rpcnet.internal.cluster.Reachability;
import io.rpcnet.internal.cluster.Suspects;
import io.rpcnet.internal.condition.ConditionalOnForwarding;
import io.rpcnet.internal.observability.ClusterMetrics;
import io.rpcnet.internal.observability.ContractMetrics;
import io.rpcnet.internal.observability.MembershipMetrics;
import io.rpcnet.internal.readiness.Majority;

/**
 * Auto-configuration of the cluster's gauges.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = ClusterAutoConfiguration.class)
@ConditionalOnClass(MeterBinder.class)
@ConditionalOnBean({ NodeRegistry.class, WorkerRegistry.class })
public final class ClusterMetricsAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean
	ClusterMetrics clusterMetrics(NodeRegistry nodes, WorkerRegistry workers,
			ObjectProvider<Reachability> reachability) {
		return new ClusterMetrics(nodes, workers, reachability.getIfAvailable(Reachability::new));
	}

	@Bean
	@ConditionalOnBean(ClusterMembership.class)
	ContractMetrics rpcContractMetrics(ClusterMembership membership, WorkerRegistry workers,
			ObjectProvider<Reachability> reachability) {
		return new ContractMetrics(membership, workers, reachability.getIfAvailable(Reachability::new));
	}

	@Bean
	@ConditionalOnMissingBean
	MembershipMetrics rpcMembershipMetrics(ObjectProvider<Majority> majority, ObjectProvider<Suspects> suspects) {
		return new MembershipMetrics(() -> majority.stream().anyMatch((watched) -> watched.minority() != null),
				suspects.getIfAvailable());
	}

	@Bean
	@ConditionalOnForwarding
	MeterBinder rpcOverflowMetrics(ObjectProvider<Reachability> reachability) {
		return (registry) -> Gauge
			.builder("rpc.overflow.contracts", reachability,
					(provider) -> provider.stream().mapToInt((known) -> known.regions().displaced()).sum())
			.description(
					"Contracts whose calls fail over to other regions because their last worker in this region is gone")
			.register(registry);
	}

}
