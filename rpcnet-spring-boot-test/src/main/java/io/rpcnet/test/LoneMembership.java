package io.rpcnet.test;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.springframework.context.SmartLifecycle;

import io.rpcnet.cluster.ClusterEvent;
import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeContract;
import io.rpcnet.cluster.NodeRegistry;
import io.rpcnet.cluster.NodeRole;
import io.rpcnet.cluster.NodeState;
import io.rpcnet.cluster.WorkerRegistry;
import io.rpcnet.internal.cluster.ClosedMembership;
import io.rpcnet.internal.cluster.metadata.NodeDescriber;
import io.rpcnet.internal.cluster.metadata.NodeMetadataContributor;
import io.rpcnet.internal.cluster.metadata.OwnNode;
import io.rpcnet.internal.contract.Contract;

/**
 * A cluster of this node alone, without gossip.
 */
final class LoneMembership implements ClusterMembership, ClosedMembership, OwnNode, NodeRegistry, SmartLifecycle {

	private final Supplier<List<NodeMetadataContributor>> contributors;

	private volatile Node self;

	private volatile boolean running;

	LoneMembership(Node template, Supplier<List<NodeMetadataContributor>> contributors) {
		this.self = template;
		this.contributors = contributors;
	}

	@Override
	public Node self() {
		return this.self;
	}

	@Override
	public NodeRegistry nodes() {
		return this;
	}

	@Override
	public List<Node> all() {
		return List.of(this.self);
	}

	@Override
	public WorkerRegistry workers() {
		return () -> isWorker(this.self) ? all() : List.of();
	}

	@Override
	public void addListener(Consumer<ClusterEvent> listener) {
		// No node joins or leaves
	}

	@Override
	public @Nullable String missing(String contract, int version) {
		if (!this.running) {
			return null;
		}
		List<Integer> versions = this.self.contracts()
			.stream()
			.filter((own) -> own.name().equals(contract))
			.map(NodeContract::version)
			.toList();
		return versions.isEmpty()
				? "No service in this test exports '%s'. Mock its client with @MockitoBean. If the application implements the contract, that replaces the service instead: use @MockitoSpyBean."
					.formatted(contract)
				: "The service in this test exports '%s' in version %s, but the client calls version %d."
					.formatted(contract, versions, version);
	}

	@Override
	public void changeState(NodeState state) {
		this.self = this.self.toBuilder().state(state).build();
	}

	@Override
	public Duration spreadTime() {
		return Duration.ZERO;
	}

	@Override
	public void start() {
		this.self = NodeDescriber.complete(this.self, this.contributors.get());
		this.running = true;
	}

	@Override
	public void stop() {
		this.running = false;
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

	@Override
	public int getPhase() {
		return PHASE;
	}

	private static boolean isWorker(Node self) {
		return self.state() == NodeState.UP && self.role() != NodeRole.CLIENT && self.role() != NodeRole.DIRECTOR
				&& self.contracts().stream().anyMatch((own) -> !Contract.isBuiltIn(own.name()));
	}

}
