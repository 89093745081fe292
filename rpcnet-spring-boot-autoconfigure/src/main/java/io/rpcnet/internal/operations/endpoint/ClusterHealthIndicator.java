package io.rpcnet.internal.operations.endpoint;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeState;
import io.rpcnet.internal.operations.view.NodeViews;
import io.rpcnet.internal.readiness.ClusterReadiness;
import io.rpcnet.internal.readiness.ClusterReadiness.Judgement;
import io.rpcnet.internal.readiness.Majority.Minority;

/**
 * Reports whether this node is ready, and what it sees of the cluster. Other nodes are
 * counted but not named, because health probes need no authentication.
 *
 * @param readiness decides whether this node is ready
 * @param members returns the members of the cluster, none if this node is not in one
 */
public record ClusterHealthIndicator(ClusterReadiness readiness,
		Supplier<List<Node>> members) implements HealthIndicator {

	@Override
	public Health health() {
		Judgement now = this.readiness.judge();
		Health.Builder health = now.ready() ? Health.up() : Health.outOfService();
		health.withDetail("state", NodeViews.name(now.state()));
		TransportHealthIndicator.addIfAny(health, "members", countByState());
		health.withDetail("workersAvailable", now.workersAvailable()).withDetail("minWorkers", now.minWorkers());
		if (now.otherRegions() > 0) {
			health.withDetail("otherRegions", now.otherRegions());
		}
		if (!now.unreachable().isEmpty()) {
			health.withDetail("unreachable", now.unreachable().size());
		}
		TransportHealthIndicator.addIfAny(health, "requiredContracts", now.requiredContracts());
		Minority minority = this.readiness.minority();
		if (minority != null) {
			health.withDetail("partition", partition(minority));
		}
		explain(health, now);
		return health.build();
	}

	private static Map<String, Object> partition(Minority minority) {
		Map<String, Object> partition = new LinkedHashMap<>();
		partition.put("role", minority.role());
		partition.put("seen", minority.seen());
		partition.put("expected", minority.expected());
		partition.put("since", minority.since());
		return partition;
	}

	private Map<String, Long> countByState() {
		return this.members.get()
			.stream()
			.collect(
					Collectors.groupingBy((node) -> NodeViews.name(node.state()), TreeMap::new, Collectors.counting()));
	}

	private static void explain(Health.Builder health, Judgement now) {
		if (now.state() != NodeState.UP) {
			health.withDetail("reason", List.of("This node is " + NodeViews.name(now.state())));
		}
		else if (!now.lacking().isEmpty()) {
			health.withDetail(now.ready() ? "stillReady" : "reason", now.lacking());
		}
	}

}
