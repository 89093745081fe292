package io.rpcnet.internal.observability;

import java.util.Locale;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;

import io.rpcnet.cluster.NodeRegistry;
import io.rpcnet.cluster.NodeRole;
import io.rpcnet.cluster.NodeState;
import io.rpcnet.cluster.WorkerRegistry;
import io.rpcnet.internal.cluster.Reachability;

/**
 * The gauges of the cluster, as this node sees it. Each pair of role and state has a
 * gauge from startup, so that no nodes show as 0 instead of a missing value.
 *
 * @param nodes the nodes of the cluster
 * @param workers the workers of the cluster
 * @param reachability tracks which members cannot be called
 */
public record ClusterMetrics(NodeRegistry nodes, WorkerRegistry workers,
		Reachability reachability) implements MeterBinder {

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
	}

	private int countHealthyWorkers() {
		return this.reachability.among(this.workers.all()).size();
	}

	private void members(NodeRole role, NodeState state, MeterRegistry registry) {
		Gauge.builder("cluster.members", this.nodes, (nodes) -> count(nodes, role, state))
			.description("Nodes in the cluster, including this one")
			.tag("role", name(role))
			.tag("state", name(state))
			.register(registry);
	}

	private static long count(NodeRegistry nodes, NodeRole role, NodeState state) {
		return nodes.all().stream().filter((node) -> node.role() == role && node.state() == state).count();
	}

	private static String name(Enum<?> value) {
		return value.name().toLowerCase(Locale.ROOT);
	}

}
