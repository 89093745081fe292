package io.rpcnet.cluster;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;

import io.rpcnet.internal.cluster.Reachability;
import io.rpcnet.internal.cluster.ScaleCubeMembership;
import io.rpcnet.internal.condition.ConditionalOnForwarding;
import io.rpcnet.internal.condition.OncePer;
import io.rpcnet.internal.observability.ClusterMetrics;
import io.rpcnet.internal.observability.ContractMetrics;
import io.rpcnet.internal.readiness.ClusterReadiness;

/**
 * Auto-configuration of the cluster's gauges.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = ClusterAutoConfiguration.class)
@ConditionalOnClass(MeterBinder.class)
@ConditionalOnBean({ NodeRegistry.class, WorkerRegistry.class })
@OncePer(ClusterMembership.class)
public final class ClusterMetricsAutoConfiguration {

	@Bean
	ClusterMetrics clusterMetrics(NodeRegistry nodes, WorkerRegistry workers, ObjectProvider<Reachability> reachability,
			ObjectProvider<ClusterMembership> membership, ObjectProvider<ClusterReadiness> readiness,
			ObjectProvider<ScaleCubeMembership> suspects) {
		Reachability tracker = reachability.getIfAvailable(Reachability::new);
		ClusterMembership members = membership.getIfAvailable();
		return new ClusterMetrics(nodes, workers, tracker,
				() -> readiness.stream().anyMatch((node) -> node.minority() != null), suspects.getIfAvailable(),
				(members != null) ? new ContractMetrics(members, workers, tracker) : null);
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
