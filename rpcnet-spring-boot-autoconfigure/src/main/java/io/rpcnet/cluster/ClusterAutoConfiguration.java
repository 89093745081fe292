package io.rpcnet.cluster;

import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggerConfiguration;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;

import io.rpcnet.internal.cluster.EarlierMembers;
import io.rpcnet.internal.cluster.MembershipSettings;
import io.rpcnet.internal.cluster.MembershipSettingsReader;
import io.rpcnet.internal.cluster.NodeDescriber;
import io.rpcnet.internal.cluster.Reachability;
import io.rpcnet.internal.cluster.ScaleCubeMembership;
import io.rpcnet.internal.condition.OnClusterCondition;
import io.rpcnet.internal.dev.DevNodes;
import io.rpcnet.internal.gossip.GossipRuntimeHints;
import io.rpcnet.internal.readiness.ClusterReadiness;
import io.rpcnet.internal.readiness.Majority;
import io.rpcnet.internal.settings.DevelopmentMode;
import io.rpcnet.internal.settings.LocalPorts;
import io.rpcnet.internal.settings.OneMachine;
import io.rpcnet.internal.settings.TestRun;
import io.rpcnet.internal.tls.TlsContext;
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
public final class ClusterAutoConfiguration {

	private static final String ENGINE_LOGGER = "io.scalecube";

	@Bean
	@ConditionalOnMissingBean(ClusterMembership.class)
	ScaleCubeMembership clusterMembership(ClusterProperties cluster, NodeProperties node,
			ObjectProvider<TlsContexts> tlsContexts, ObjectProvider<NodeMetadataContributor> contributors,
			ConfigurableEnvironment environment, ApplicationContext application,
			ObjectProvider<LoggingSystem> loggingSystem, ObjectProvider<EarlierMembers> earlier,
			ObjectProvider<DevNodes> nodes, ObjectProvider<RpcServer> server) {
		loggingSystem.ifAvailable(ClusterAutoConfiguration::quietEngine);
		boolean development = DevelopmentMode.isEnabled(environment);
		boolean alone = TestRun.isUnawareOf("rpcnet.cluster.seeds", environment);
		// With ahead-of-time processing, the bean is there if the build had the setting
		DevNodes neighbours = development ? nodes.getIfAvailable() : null;
		MembershipSettings settings = MembershipSettingsReader
			.read(cluster, tls(cluster.ssl(), tlsContexts), development || isPureCaller(cluster, application),
					earlier.getIfAvailable(() -> List::of),
					(bound) -> (neighbours != null)
							? neighbours.meet(cluster.namespace(), bound,
									server.stream().map(RpcServer::advertisedAddress).findFirst().orElse(null))
							: List.of())
			.advertisedAt(OneMachine.host("rpcnet.cluster", environment));
		return new ScaleCubeMembership(alone ? settings.alone() : settings, NodeDescriber.describe(node, environment),
				() -> contributors.orderedStream().toList(),
				(port) -> LocalPorts.publish(environment, "local.rpcnet.cluster.port", port),
				(event) -> application.publishEvent(event));
	}

	// Other members learn the port of a caller when it joins
	private static boolean isPureCaller(ClusterProperties cluster, ApplicationContext application) {
		return !cluster.seeds().isEmpty() && cluster.advertisedPort() == null
				&& application.getBeanNamesForType(RpcServer.class, true, false).length == 0;
	}

	// RpcNet logs joining and leaving nodes itself. At WARN the engine logs each member
	// that it hears of and cannot ask
	private static void quietEngine(LoggingSystem loggingSystem) {
		LoggerConfiguration engine = loggingSystem.getLoggerConfiguration(ENGINE_LOGGER);
		if (engine == null || engine.getConfiguredLevel() == null) {
			loggingSystem.setLogLevel(ENGINE_LOGGER, LogLevel.ERROR);
		}
	}

	private static @Nullable TlsContext tls(ClusterProperties.Ssl ssl, ObjectProvider<TlsContexts> tlsContexts) {
		return (!ssl.enabled()) ? null : tlsContexts.getObject()
			.getForMember("The gossip listener", "rpcnet.cluster.ssl", ssl.bundle(), ssl.peerIdentities());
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
	Majority clusterMajority(ClusterMembership membership, ClusterProperties cluster,
			ApplicationEventPublisher publisher) {
		return Majority.of(cluster, membership, publisher::publishEvent, System::nanoTime);
	}

	@Bean
	ClusterReadiness clusterReadiness(ClusterMembership membership, Reachability reachability,
			ClusterProperties cluster, NodeProperties node, Majority majority) {
		ClusterReadiness readiness = ClusterReadiness.of(membership, reachability, cluster, node, System::nanoTime);
		readiness.watch(majority, cluster.onMinority() == ClusterProperties.OnMinority.OUT_OF_SERVICE);
		return readiness;
	}

}
