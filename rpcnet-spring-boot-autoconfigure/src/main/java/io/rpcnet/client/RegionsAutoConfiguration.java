package io.rpcnet.client;

import java.time.Duration;
import java.util.List;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.balancer.Balancing;
import io.rpcnet.internal.balancer.DirectorNodes;
import io.rpcnet.internal.balancer.LoadBalancingSelector;
import io.rpcnet.internal.balancer.MemberConnector;
import io.rpcnet.internal.balancer.NodeConnections;
import io.rpcnet.internal.balancer.OpenConnections;
import io.rpcnet.internal.call.NodeMonitor;
import io.rpcnet.internal.client.ClientSettings;
import io.rpcnet.internal.client.ContractSettingsReader;
import io.rpcnet.internal.cluster.Reachability;
import io.rpcnet.internal.condition.ConditionalOnForwarding;
import io.rpcnet.internal.credentials.ClientTokens;
import io.rpcnet.internal.forward.OverflowSettings;
import io.rpcnet.internal.forward.Regions;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.tls.TlsContext;
import io.rpcnet.internal.tls.TlsContexts;
import io.rpcnet.transport.ServerProperties;

/**
 * Auto-configuration of the connections to other regions.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = RpcClientAutoConfiguration.class)
@ConditionalOnForwarding
public final class RegionsAutoConfiguration {

	@Bean
	@Lazy
	RegionConnector rpcRegionConnector(RpcClientProperties properties, ClientSettings settings, ServerProperties server,
			TlsContexts tlsContexts, ObjectProvider<EventLoops> loops, OpenConnections open, ClientTokens tokens,
			ObjectProvider<NodeMonitor.Source> monitors, Balancing balancing) {
		// Created before the connections, so that they are destroyed after them
		EventLoops shared = loops.getObject();
		boolean encrypted = RpcClientAutoConfiguration.isEncrypted(properties, server) && !shared.areInMemory();
		Duration patience = LoadBalancingSelector.waitTime(settings.waitForWorker());
		return (region) -> {
			TlsContext tls = encrypted ? tls(region, properties, tlsContexts) : null;
			MemberConnector connector = new MemberConnector(
					RpcClientAutoConfiguration.connectionFactory(properties, settings, () -> shared, tls, () -> false),
					tokens.ofConnections());
			boolean verifyHost = properties.ssl().verifyHostNames();
			DirectorNodes directors = new DirectorNodes(
					ContractSettingsReader.addresses(region.directors(), region.key() + ".directors"), region.name(),
					patience);
			return new NodeConnections(directors,
					(address, mimeType) -> connector.connect(address, verifyHost ? directors.host(address) : null),
					() -> shared, open, monitors.getIfAvailable(() -> (label) -> NodeMonitor.NONE), balancing);
		};
	}

	private static TlsContext tls(OverflowSettings.Region region, RpcClientProperties properties,
			TlsContexts contexts) {
		String side = "The client of the region '%s'".formatted(region.name());
		String bundle = region.bundle();
		return (bundle != null) ? contexts.getForClient(side, region.key() + ".ssl", bundle, List.of()) : contexts
			.getForClient(side, "rpcnet.client.ssl", properties.ssl().bundle(), properties.ssl().peerIdentities());
	}

	@Bean(destroyMethod = "close")
	@Lazy
	Regions rpcRegions(OverflowSettings overflow, RegionConnector connector, NodeConnections connections,
			ClientSettings settings, ObjectProvider<Reachability> reachability) {
		Reachability told = reachability.getIfAvailable(Reachability::new);
		Mono<?> found = connections.joined().then(Mono.delay(LoadBalancingSelector.waitTime(settings.waitForWorker())));
		Regions regions = new Regions(overflow, connector::connect, told::changed, found);
		told.overflowTo(regions);
		return regions;
	}

	/**
	 * Opens the connections to another region.
	 */
	@FunctionalInterface
	interface RegionConnector {

		NodeConnections connect(OverflowSettings.Region region);

	}

}
