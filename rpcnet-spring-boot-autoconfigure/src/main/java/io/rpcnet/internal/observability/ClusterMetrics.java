package io.rpcnet.internal.observability;

import java.util.Locale;
import java.util.function.BooleanSupplier;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextRefreshedEvent;

import io.rpcnet.cluster.NodeRegistry;
import io.rpcnet.cluster.NodeRole;
import io.rpcnet.cluster.NodeState;
import io.rpcnet.cluster.WorkerRegistry;
import io.rpcnet.internal.cluster.Reachability;
import io.rpcnet.internal.cluster.ScaleCubeMembership;

/**
 * The gauges of the cluster, as this node sees it. Each pair of role and state has a
 * gauge from startup, so that no nodes show as 0 instead of a missing value.
 *
 * @param nodes the nodes of the cluster
 * @param workers the workers of the cluster
 * @param reachability tracks which members cannot be called
 * @param partitioned returns whether this node is in the minority
 * @param suspects counts suspicions, or null if the membership does not count them
 * @param contracts the gauges of each contract, or null without a membership
 */
public record ClusterMetrics(NodeRegistry nodes, WorkerRegistry workers, Reachability reachability,
		BooleanSupplier partitioned, @Nullable ScaleCubeMembership suspects,
		@Nullable ContractMetrics contracts) implements MeterBinder, ApplicationListener<ContextRefreshedEvent> {

	@Override
	public void bindTo(MeterRegistry registry) {
		Gauge.builder("cluster.healthy.workers", this, ClusterMetrics::countHealthyWorkers)
			.description("Workers that can be called, including this node if it is one")
			.register(registry);
		for (NodeRole role : NodeRole.values()) {
			for (NodeState state : NodeState.values()) {
				members(role, state, registry);
			}
		}
		bindMembership(registry);
		if (this.contracts != null) {
			this.contracts.bindTo(registry);
		}
	}

	// No event reports this node's own contracts
	@Override
	public void onApplicationEvent(ContextRefreshedEvent event) {
		if (this.contracts != null) {
			this.contracts.refresh();
		}
	}

	private void bindMembership(MeterRegistry registry) {
		// Not strongly: some registries outlive their application
		Gauge.builder("cluster.partitioned", this, (metrics) -> metrics.partitioned.getAsBoolean() ? 1 : 0)
			.description("1 while a majority of the expected nodes is not visible from this node, otherwise 0")
			.register(registry);
		if (this.suspects != null) {
			FunctionCounter.builder("cluster.suspicions", this.suspects, ScaleCubeMembership::suspicions)
				.description("Times that a member was suspected of having failed, because it did not respond")
				.register(registry);
			FunctionCounter.builder("cluster.refutations", this.suspects, ScaleCubeMembership::refutations)
				.description("Times that a suspected member refuted the suspicion")
				.register(registry);
		}
	}

	private int countHealthyWorkers() {
		return this.reachability.among(this.workers.all()).size();
	}

	private void members(NodeRole role, NodeState state, MeterRegistry registry) {
		Gauge.builder("cluster.members", this.nodes, (nodes) -> count(nodes, role, state))
			.description("Nodes in the cluster, including this one")
			.tag("role", role.name().toLowerCase(Locale.ROOT))
			.tag("state", state.name().toLowerCase(Locale.ROOT))
			.register(registry);
	}

	private static long count(NodeRegistry nodes, NodeRole role, NodeState state) {
		return nodes.all().stream().filter((node) -> node.role() == role && node.state() == state).count();
	}

}
