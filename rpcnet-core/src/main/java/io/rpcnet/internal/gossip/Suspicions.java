package io.rpcnet.internal.gossip;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

import io.scalecube.cluster.Member;

/**
 * The members that this node or another one suspects of having failed. Thread-safe.
 */
public final class Suspicions {

	// Addresses by id
	private final Map<String, String> suspects = new ConcurrentHashMap<>();

	private final LongAdder suspicions = new LongAdder();

	private final LongAdder refutations = new LongAdder();

	void suspected(Member member) {
		if (this.suspects.put(member.id(), member.address()) == null) {
			this.suspicions.increment();
		}
	}

	/**
	 * Record that a member has refuted the suspicion.
	 */
	void refuted(Member member) {
		if (this.suspects.remove(member.id()) != null) {
			this.refutations.increment();
		}
	}

	/**
	 * Forget a member that is no longer there.
	 */
	void gone(Member member) {
		this.suspects.remove(member.id());
	}

	/**
	 * Return the engine's ids of the members that are suspected now.
	 */
	Set<String> ids() {
		return this.suspects.keySet();
	}

	/**
	 * Return whether the member with a gossip address is suspected now.
	 */
	public boolean isSuspected(String address) {
		return this.suspects.containsValue(address);
	}

	/**
	 * Return how often a member was suspected.
	 */
	public long suspicions() {
		return this.suspicions.sum();
	}

	/**
	 * Return how often a suspected member has refuted the suspicion.
	 */
	public long refutations() {
		return this.refutations.sum();
	}

}
