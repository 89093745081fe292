package io.rpcnet.internal.observability;

import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;

import io.rpcnet.cluster.ClusterEvent;
import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeContract;
import io.rpcnet.cluster.NodeJoined;
import io.rpcnet.cluster.NodeRole;
import io.rpcnet.cluster.WorkerRegistry;
import io.rpcnet.internal.cluster.Reachability;
import io.rpcnet.internal.contract.Contract;

/**
 * The gauge of workers for each contract. A series exists while a worker exports the
 * contract, even if that worker drains or cannot be reached. Thread-safe.
 */
public final class ContractMetrics {

	private final ClusterMembership membership;

	private final WorkerRegistry workers;

	private final Reachability reachability;

	private final Map<MeterRegistry, Map<String, Gauge>> gauges = new IdentityHashMap<>();

	public ContractMetrics(ClusterMembership membership, WorkerRegistry workers, Reachability reachability) {
		this.membership = membership;
		this.workers = workers;
		this.reachability = reachability;
		membership.addListener(this::changed);
	}

	synchronized void bindTo(MeterRegistry registry) {
		this.gauges.putIfAbsent(registry, new HashMap<>());
		refresh();
	}

	private synchronized void changed(ClusterEvent event) {
		// Thousands of workers may attach, and each must cost no more than the first
		if (event instanceof NodeJoined) {
			contracts(event.node()).forEach(this::add);
		}
		else {
			refresh();
		}
	}

	synchronized void refresh() {
		Set<String> exported = this.membership.nodes()
			.all()
			.stream()
			.flatMap(ContractMetrics::contracts)
			.collect(Collectors.toSet());
		exported.forEach(this::add);
		this.gauges.forEach((registry, known) -> Map.copyOf(known).forEach((contract, gauge) -> {
			if (!exported.contains(contract)) {
				known.remove(contract);
				registry.remove(gauge);
			}
		}));
	}

	private static Stream<String> contracts(Node node) {
		return (node.role() != NodeRole.WORKER && node.role() != NodeRole.PEER) ? Stream.empty()
				: node.contracts().stream().map(NodeContract::name).filter((name) -> !Contract.isBuiltIn(name));
	}

	private void add(String contract) {
		this.gauges.forEach((registry, known) -> known.computeIfAbsent(contract,
				(name) -> Gauge.builder("cluster.contract.workers", this, (metrics) -> metrics.count(name))
					.description("Workers that export the contract and can be called")
					.tag("service", name)
					.register(registry)));
	}

	private int count(String contract) {
		return this.reachability.among(this.workers.select(contract, Map.of())).size();
	}

}
