package io.rpcnet.internal.operations;

import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.util.function.SingletonSupplier;
import tools.jackson.databind.ObjectMapper;

import io.rpcnet.internal.balancer.PeerIdentityPolicy;
import io.rpcnet.internal.cluster.ScaleCubeMembership;
import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.operations.view.NodeReport;
import io.rpcnet.internal.wiring.ClientRuntime;

/**
 * Gives operators the state of this node, its actions and the other nodes, over RPC,
 * gossip and Actuator. Each part is created when it is first needed. Thread-safe.
 */
public final class NodeManagement implements SmartInitializingSingleton {

	/** Reads and writes views. */
	public static final Supplier<ObjectMapper> JSON = SingletonSupplier.of(PayloadCodecs::jsonMapper);

	private final Supplier<NodeReport> report;

	private final Supplier<NodeControl> control;

	private final Supplier<RemoteNodeClient> others;

	private final ObjectProvider<ClientRuntime> clients;

	private final GossipReports gossip;

	private final @Nullable ScaleCubeMembership membership;

	/**
	 * Create an instance.
	 * @param clients determines which nodes may serve a contract
	 * @param membership receives the queries for {@code gossip}; null if this context has
	 * no gossip port
	 */
	public NodeManagement(Supplier<NodeReport> report, Supplier<NodeControl> control, Supplier<RemoteNodeClient> others,
			ObjectProvider<ClientRuntime> clients, GossipReports gossip, @Nullable ScaleCubeMembership membership) {
		this.report = report;
		this.control = control;
		this.others = others;
		this.clients = clients;
		this.gossip = gossip;
		this.membership = membership;
	}

	@Override
	public void afterSingletonsInstantiated() {
		if (this.membership != null) {
			this.membership.reportWith(this.gossip);
		}
	}

	public NodeReport report() {
		return this.report.get();
	}

	public NodeControl control() {
		return this.control.get();
	}

	public RemoteNodeClient others() {
		return this.others.get();
	}

	PeerIdentityPolicy peerIdentities() {
		return this.clients.getObject().servers();
	}

	public AllNodes allNodes() {
		return new AllNodes(this.report, this.others, this.gossip, JSON);
	}

}
