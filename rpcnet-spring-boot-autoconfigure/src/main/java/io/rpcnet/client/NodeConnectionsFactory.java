package io.rpcnet.client;

import java.util.List;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.balancer.LoadBalancingSelector;
import io.rpcnet.internal.balancer.NodeConnections;
import io.rpcnet.internal.balancer.SelectionRules;
import io.rpcnet.internal.balancer.discovery.DirectorNodes;
import io.rpcnet.internal.balancer.discovery.NodeDirectory;
import io.rpcnet.internal.balancer.strategy.NodeIdentities;
import io.rpcnet.internal.call.NodeMonitor;
import io.rpcnet.internal.client.settings.ContractSettingsReader;
import io.rpcnet.internal.cluster.Reachability;
import io.rpcnet.internal.connection.RpcConnectionFactory;
import io.rpcnet.internal.forward.AttachedWorkers;
import io.rpcnet.internal.forward.OverflowSettings;
import io.rpcnet.internal.forward.RoutingConnector;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.tls.HostNameVerification;
import io.rpcnet.internal.tls.TlsContext;
import io.rpcnet.internal.tls.TlsContexts;
import io.rpcnet.internal.wire.CallerIntroduction;
import io.rpcnet.internal.wiring.ClientRuntime;
import io.rpcnet.internal.wiring.ServerNotices;
import io.rpcnet.transport.ServerProperties;

/**
 * Creates the connections to the nodes of this cluster, and to other regions.
 *
 * @param properties the properties under {@code rpcnet.client}
 * @param runtime the parts that all outgoing calls share
 * @param loops the event loops, which only connections need
 * @param nodeMonitors measures each node, missing without metrics
 */
record NodeConnectionsFactory(RpcClientProperties properties, ClientRuntime runtime, ObjectProvider<EventLoops> loops,
		ObjectProvider<NodeMonitor.Source> nodeMonitors) {

	/**
	 * Create the connections of typed clients.
	 * @param gossip whether the nodes are the members of this node's cluster
	 * @param attached the attached workers, missing unless this node is a director
	 * @param notices announces the readiness of this node
	 * @param reachability records the connections to members, missing outside of a
	 * cluster
	 */
	NodeConnections forClients(NodeDirectory nodes, boolean gossip, ObjectProvider<AttachedWorkers> attached,
			ObjectProvider<ServerNotices> notices, ObjectProvider<Reachability> reachability) {
		if (nodes.membership() == null && !this.runtime.settings().hasAddresses()) {
			// There is nothing to connect to, so TLS need not be configured
			return new NodeConnections(nodes,
					(address, member, fixed, trusted) -> Mono
						.error(new IllegalStateException("Not a member of a cluster")),
					this.loops::getObject, this.runtime::countConnections, (label) -> NodeMonitor.NONE,
					SelectionRules.unrestricted(this.runtime.balancing()));
		}
		// Created first, so that the event loops are closed after the connections
		EventLoops shared = this.loops.getObject();
		RpcConnectionFactory sockets = this.runtime.sockets().get();
		AttachedWorkers workers = attached.getIfAvailable();
		NodeIdentities identities = new NodeIdentities((name) -> workers != null && workers.grants().covers(name));
		NodeConnections connections = create(nodes, shared, sockets, HostNameVerification.of(this.properties.ssl()),
				workers, new SelectionRules(this.runtime.balancing(), identities, this.runtime.servers()));
		ServerNotices server = notices.getIfAvailable();
		if (server != null) {
			connections.setOwn(server.readiness());
			if (workers != null) {
				connections.reportTo(server.readiness());
			}
		}
		if (gossip) {
			// Nodes from other sources do not have the ids of members
			reachability.ifAvailable(connections::reportTo);
		}
		return connections;
	}

	/** Return a function that creates the connections to the directors of a region. */
	Function<OverflowSettings.Region, NodeConnections> forRegions(ServerProperties server, TlsContexts tlsContexts) {
		// As above, the event loops are created first
		EventLoops shared = this.loops.getObject();
		ClientPropertiesReader reader = new ClientPropertiesReader(this.properties);
		boolean encrypted = reader.isEncrypted(server) && !shared.areInMemory();
		return (region) -> {
			RpcConnectionFactory factory = reader.connectionFactory(this.runtime.settings(), () -> shared,
					encrypted ? tls(region, reader, tlsContexts) : null, () -> CallerIntroduction.EXTERNAL);
			DirectorNodes directors = new DirectorNodes(
					ContractSettingsReader.addresses(region.directors(), region.key() + ".directors"), region.name(),
					LoadBalancingSelector.waitTime(this.runtime.settings().waitForWorker()));
			return create(new NodeDirectory(directors, null), shared, factory, hosts(region), null,
					SelectionRules.unrestricted(this.runtime.balancing()));
		};
	}

	// The client's peer identities do not apply to a region that has its own bundle
	private HostNameVerification hosts(OverflowSettings.Region region) {
		return (region.bundle() != null) ? new HostNameVerification(this.properties.ssl().verifyHostNames(), false)
				: HostNameVerification.of(this.properties.ssl());
	}

	private static TlsContext tls(OverflowSettings.Region region, ClientPropertiesReader reader, TlsContexts contexts) {
		String side = "The client for the region '%s'".formatted(region.name());
		String bundle = region.bundle();
		return (bundle != null) ? contexts.getForClient(side, region.key() + ".ssl", bundle, List.of())
				: reader.tls(side, contexts, false);
	}

	private NodeConnections create(NodeDirectory nodes, EventLoops shared, RpcConnectionFactory factory,
			HostNameVerification hosts, @Nullable AttachedWorkers attached, SelectionRules rules) {

		RoutingConnector connector = new RoutingConnector(factory, this.runtime.tokens().get().ofConnections(),
				hosts.isEnabled(), nodes.directors(), attached);
		return new NodeConnections(nodes, connector, () -> shared, this.runtime::countConnections,
				this.nodeMonitors.getIfAvailable(() -> (label) -> NodeMonitor.NONE), rules);
	}

}
