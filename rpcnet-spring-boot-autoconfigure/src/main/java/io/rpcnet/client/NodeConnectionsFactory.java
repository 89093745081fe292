package io.rpcnet.client;

import java.util.List;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.balancer.Balancing;
import io.rpcnet.internal.balancer.DirectorNodes;
import io.rpcnet.internal.balancer.LoadBalancingSelector;
import io.rpcnet.internal.balancer.MemberConnector;
import io.rpcnet.internal.balancer.NodeConnections;
import io.rpcnet.internal.balancer.NodeDirectory;
import io.rpcnet.internal.balancer.NodeIdentities;
import io.rpcnet.internal.balancer.OpenConnections;
import io.rpcnet.internal.balancer.PeerIdentityPolicy;
import io.rpcnet.internal.balancer.SelectionRules;
import io.rpcnet.internal.call.DroppedOneWayCalls;
import io.rpcnet.internal.call.NodeMonitor;
import io.rpcnet.internal.client.ClientSettings;
import io.rpcnet.internal.client.ContractSettingsReader;
import io.rpcnet.internal.cluster.Reachability;
import io.rpcnet.internal.connection.ReadinessNotices;
import io.rpcnet.internal.connection.RpcConnectionFactory;
import io.rpcnet.internal.credentials.ClientTokens;
import io.rpcnet.internal.forward.AttachedWorkers;
import io.rpcnet.internal.forward.OverflowSettings;
import io.rpcnet.internal.forward.RoutingConnector;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.tls.TlsContext;
import io.rpcnet.internal.tls.TlsContexts;
import io.rpcnet.internal.wire.CallerIntroduction;
import io.rpcnet.transport.ServerProperties;

/**
 * Creates the connections to the nodes of this cluster, and to other regions.
 *
 * @param properties the properties under {@code rpcnet.client}
 * @param settings the settings of the contracts
 * @param tokens the tokens of this application
 * @param loops provides the event loops
 * @param open counts open connections
 * @param monitors provides the monitors of the calls to each node
 * @param balancing how calls are spread over nodes
 * @param dropped reports one-way calls that are lost with their connection
 */
record NodeConnectionsFactory(RpcClientProperties properties, ClientSettings settings, ClientTokens tokens,
		ObjectProvider<EventLoops> loops, OpenConnections open, ObjectProvider<NodeMonitor.Source> monitors,
		Balancing balancing, DroppedOneWayCalls dropped) {

	/**
	 * Create the connections of typed clients.
	 * @param attached provides the workers that are attached to this director
	 * @param reachability provides the bean that tracks which members can be called
	 * @param readiness provides the bean that tells the clients of a director whether it
	 * has a worker
	 */
	NodeConnections forClients(NodeSource source, ObjectProvider<RpcConnectionFactory> factory,
			ObjectProvider<AttachedWorkers> attached, ObjectProvider<Reachability> reachability,
			PeerIdentityPolicy servers, ObjectProvider<ReadinessNotices> readiness) {
		NodeDirectory nodes = source.open();
		if (nodes.membership() == null && !this.settings.hasAddresses()) {
			// There is nothing to connect to, so TLS need not be configured
			return new NodeConnections(nodes,
					(address, member, fixed, trusted) -> Mono
						.error(new IllegalStateException("Not a member of a cluster")),
					this.loops::getObject, this.open, (label) -> NodeMonitor.NONE,
					SelectionRules.unrestricted(this.balancing));
		}
		// Spring destroys beans in reverse order, and the event loops must outlive the
		// connections
		EventLoops shared = this.loops.getObject();
		RpcConnectionFactory sockets = factory.getObject();
		AttachedWorkers workers = attached.getIfAvailable();
		NodeIdentities identities = new NodeIdentities((name) -> workers != null && workers.grants().covers(name));
		NodeConnections connections = create(nodes, shared, sockets, workers,
				new SelectionRules(this.balancing, identities, servers));
		if (workers != null) {
			readiness.ifAvailable(connections::reportTo);
		}
		if (source.isGossip()) {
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
			RpcConnectionFactory factory = reader.connectionFactory(this.settings, () -> shared,
					encrypted ? tls(region, reader, tlsContexts) : null, () -> CallerIntroduction.EXTERNAL);
			DirectorNodes directors = new DirectorNodes(
					ContractSettingsReader.addresses(region.directors(), region.key() + ".directors"), region.name(),
					LoadBalancingSelector.waitTime(this.settings.waitForWorker()));
			return create(new NodeDirectory(directors, null), shared, factory, null,
					SelectionRules.unrestricted(this.balancing));
		};
	}

	private static TlsContext tls(OverflowSettings.Region region, ClientPropertiesReader reader, TlsContexts contexts) {
		String side = "The client for the region '%s'".formatted(region.name());
		String bundle = region.bundle();
		return (bundle != null) ? contexts.getForClient(side, region.key() + ".ssl", bundle, List.of())
				: reader.tls(side, contexts);
	}

	private NodeConnections create(NodeDirectory nodes, EventLoops shared, RpcConnectionFactory factory,
			@Nullable AttachedWorkers attached, SelectionRules rules) {
		RoutingConnector connector = new RoutingConnector(new MemberConnector(factory, this.tokens.ofConnections()),
				this.properties.ssl().verifyHostNames(), nodes.directors(), attached);
		return new NodeConnections(nodes,
				(address, member, fixed, trusted) -> connector.connect(address, member, fixed, trusted)
					.doOnNext((socket) -> RpcConnectionFactory.reportUnsent(socket, this.dropped)),
				() -> shared, this.open, this.monitors.getIfAvailable(() -> (label) -> NodeMonitor.NONE), rules);
	}

}
