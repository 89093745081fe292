package io.rpcnet.client;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.balancer.LoadBalancingSelector;
import io.rpcnet.internal.balancer.NodeConnections;
import io.rpcnet.internal.call.NodeMonitor;
import io.rpcnet.internal.cluster.Reachability;
import io.rpcnet.internal.condition.ConditionalOnForwarding;
import io.rpcnet.internal.condition.OncePer;
import io.rpcnet.internal.forward.OverflowSettings;
import io.rpcnet.internal.forward.Regions;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.settings.OwnBeans;
import io.rpcnet.internal.thread.RpcScheduler;
import io.rpcnet.internal.tls.TlsContexts;
import io.rpcnet.internal.wiring.ClientRuntime;
import io.rpcnet.transport.RpcServer;
import io.rpcnet.transport.ServerProperties;

/**
 * Auto-configuration of the connections to other regions.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = RpcClientAutoConfiguration.class)
@ConditionalOnForwarding
@OncePer(RpcServer.class)
public final class RegionsAutoConfiguration {

	@Bean(destroyMethod = "close")
	@Lazy
	Regions rpcRegions(OverflowSettings overflow, RpcClientProperties properties, ServerProperties server,
			TlsContexts tlsContexts, NodeConnections connections, ClientRuntime runtime,
			ObjectProvider<EventLoops> loops, ObjectProvider<NodeMonitor.Source> nodeMonitors,
			ListableBeanFactory beans) {
		NodeConnectionsFactory factory = new NodeConnectionsFactory(properties, runtime, loops, nodeMonitors);
		Reachability tracker = OwnBeans.provider(Reachability.class, beans).getIfAvailable(Reachability::new);
		Mono<?> found = connections.directory()
			.joined()
			.then(Mono.delay(LoadBalancingSelector.waitTime(runtime.settings().waitForWorker()),
					RpcScheduler.TIMERS.get()));
		Regions regions = new Regions(overflow, factory.forRegions(server, tlsContexts), tracker::changed, found);
		tracker.overflowTo(regions);
		return regions;
	}

}
