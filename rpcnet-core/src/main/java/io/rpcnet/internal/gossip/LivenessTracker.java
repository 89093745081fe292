package io.rpcnet.internal.gossip;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.scalecube.cluster.Member;

/**
 * Knows which members were heard recently. Thread-safe.
 */
final class LivenessTracker {

	/** Less than the time in which the engine removes a member that has ended. */
	private static final int SILENT_ROUNDS = 4;

	private final Rounds rounds;

	// By address, because a message names only the address of its sender. Another process
	// may have the address of a member by now
	private final Map<String, LastHeard> lastHeard = new ConcurrentHashMap<>();

	LivenessTracker(Rounds rounds) {
		this.rounds = rounds;
	}

	/**
	 * Record that a member has joined, and that its address belongs to it from now on.
	 */
	void joined(Member member) {
		this.lastHeard.put(member.address(), new LastHeard(member.id(), this.rounds.current()));
	}

	/**
	 * Record that a message has come from a member.
	 * @param address the address that the member advertises
	 */
	void heard(String address) {
		LastHeard last = this.lastHeard.get(address);
		long now = this.rounds.current();
		if (last != null && last.round != now) {
			this.lastHeard.replace(address, last, new LastHeard(last.memberId, now));
		}
	}

	/**
	 * Return whether a member was heard in the last two seconds, or longer ago if this
	 * node is late itself.
	 */
	boolean isHeard(Member member) {
		LastHeard last = this.lastHeard.get(member.address());
		return last != null && last.memberId.equals(member.id()) && this.rounds.current() - last.round < SILENT_ROUNDS;
	}

	/**
	 * Forget a member, whatever comes from its address.
	 */
	void gone(Member member) {
		this.lastHeard.computeIfPresent(member.address(),
				(address, last) -> last.memberId.equals(member.id()) ? null : last);
	}

	private record LastHeard(String memberId, long round) {

	}

}
