package io.rpcnet.internal.forward;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.rpcnet.internal.balancer.LoadBalancingSelector;
import io.rpcnet.internal.log.Printable;

/**
 * The contracts that had a worker in this region, and whose calls leave it now. Operators
 * learn of each, because such calls take longer and data leaves its region. Thread-safe.
 */
final class DisplacedContracts {

	private static final Logger logger = LoggerFactory.getLogger(DisplacedContracts.class);

	private final Map<String, LoadBalancingSelector> workers = new ConcurrentHashMap<>();

	/**
	 * Record that calls leave this region.
	 * @param workers finds the workers of this region
	 * @param region the name of the other region
	 */
	void add(LoadBalancingSelector workers, String region) {
		if (this.workers.putIfAbsent(workers.contract(), workers) == null) {
			logger.warn("No worker in this region accepts calls to '{}': failing over to region '{}'",
					Printable.text(workers.contract()), region);
		}
	}

	/** Record that calls stay in this region again. */
	void remove(LoadBalancingSelector workers) {
		if (this.workers.remove(workers.contract()) != null) {
			logger.info("Calls to '{}' are handled in this region again", Printable.text(workers.contract()));
		}
	}

	/** Remove a contract that is neither exported nor called any more. */
	void forget(String contract) {
		this.workers.remove(contract);
	}

	/**
	 * Return the number of these contracts that still have no worker. Without calls,
	 * nothing else shows that one is back.
	 */
	int count() {
		return (int) this.workers.values().stream().filter((selector) -> !selector.isServed()).count();
	}

}
