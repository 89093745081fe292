package io.rpcnet.cluster;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;

import io.rpcnet.internal.cluster.EarlierMembers;
import io.rpcnet.internal.cluster.Reachability;
import io.rpcnet.internal.cluster.ScaleCubeMembership;
import io.rpcnet.internal.cluster.metadata.NodeMetadataContributor;
import io.rpcnet.internal.condition.OnClusterCondition;
import io.rpcnet.internal.condition.OncePer;
import io.rpcnet.internal.dev.DevNodes;
import io.rpcnet.internal.gossip.GossipRuntimeHints;
import io.rpcnet.internal.injection.OwnListener;
import io.rpcnet.internal.readiness.ClusterReadiness;
import io.rpcnet.internal.readiness.Majority;
import io.rpcnet.internal.tls.TlsContexts;
import io.rpcnet.transport.RpcServer;

/**
 * Auto-configuration of cluster membership.
 *
 * @since 0.1.0
 */
@AutoConfiguration(afterName = "io.rpcnet.transport.TransportAutoConfiguration")
@Conditional(OnClusterCondition.class)
@ImportRuntimeHints(GossipRuntimeHints.class)
@EnableConfigurationProperties({ NodeProperties.class, ClusterProperties.class })
@OncePer(ClusterMembership.class)
public final class ClusterAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean(ClusterMembership.class)
	ScaleCubeMembership clusterMembership(ClusterProperties cluster, NodeProperties node,
			ObjectProvider<NodeMetadataContributor> contributors, ConfigurableEnvironment environment,
			ObjectProvider<TlsContexts> tlsContexts, ObjectProvider<EarlierMembers> earlier,
			ObjectProvider<DevNodes> devNodes, ObjectProvider<RpcServer> server, ObjectProvider<LoggingSystem> logging,
			ApplicationEventPublisher events, ConfigurableListableBeanFactory beans) {
		return new MembershipFactory(cluster, environment, tlsContexts, earlier, devNodes, server,
				new OwnListener(beans))
			.create(node, contributors, logging, events);
	}

	// The web server is already running when membership starts
	@Bean
	NodeMetadataContributor rpcWebMetadata(Environment environment, ClusterProperties cluster) {
		return new WebMetadataContributor(environment, cluster);
	}

	@Bean
	@ConditionalOnMissingBean
	NodeRegistry nodeRegistry(ClusterMembership membership) {
		return membership.nodes();
	}

	@Bean
	@ConditionalOnMissingBean
	WorkerRegistry workerRegistry(ClusterMembership membership) {
		return membership.workers();
	}

	@Bean
	Reachability rpcReachability() {
		return new Reachability();
	}

	@Bean
	ClusterReadiness clusterReadiness(ClusterMembership membership, Reachability reachability,
			ClusterProperties cluster, NodeProperties node, ApplicationEventPublisher publisher) {
		Majority majority = Majority.of(cluster, membership, publisher::publishEvent, System::nanoTime);
		ClusterReadiness readiness = ClusterReadiness.of(membership, reachability, cluster, node, System::nanoTime);
		readiness.watch(majority, cluster.onMinority() == ClusterProperties.OnMinority.OUT_OF_SERVICE);
		return readiness;
	}

}
