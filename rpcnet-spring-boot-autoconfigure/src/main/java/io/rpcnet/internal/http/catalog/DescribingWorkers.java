package io.rpcnet.internal.http.catalog;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.rpcnet.cluster.NodeContract;
import io.rpcnet.internal.balancer.node.NodeConnection;
import io.rpcnet.internal.cluster.AttachedMembers;

/**
 * Chooses the workers whose catalogs describe a contract.
 */
final class DescribingWorkers {

	/** Attached workers are not trusted, and there may be thousands. */
	private static final int MAX_ATTACHED = 4;

	private DescribingWorkers() {
	}

	/**
	 * Return all members, and a few attached workers for each version that no member
	 * serves. An attached worker must not rename the parameters of a member's version.
	 * @param preferred the ids of the workers whose catalogs are already known
	 * @return the workers by node id
	 */
	static Map<String, NodeConnection> choose(String contract, List<NodeConnection> connected, Set<String> preferred) {
		Map<String, NodeConnection> chosen = new LinkedHashMap<>();
		Set<NodeContract> ofMembers = new HashSet<>();
		List<NodeConnection> attached = new ArrayList<>();
		for (NodeConnection worker : connected) {
			if (AttachedMembers.isAttached(worker.node())) {
				attached.add(worker);
			}
			else {
				chosen.put(worker.node().id(), worker);
				ofMembers.addAll(worker.node().contracts());
			}
		}
		attached.sort(Comparator.comparing((worker) -> !preferred.contains(worker.node().id())));
		Map<NodeContract, Integer> asked = new HashMap<>();
		for (NodeConnection worker : attached) {
			for (NodeContract exported : worker.node().contracts()) {
				if (exported.name().equals(contract) && !ofMembers.contains(exported)
						&& asked.merge(exported, 1, Integer::sum) <= MAX_ATTACHED) {
					chosen.put(worker.node().id(), worker);
				}
			}
		}
		return chosen;
	}

}
