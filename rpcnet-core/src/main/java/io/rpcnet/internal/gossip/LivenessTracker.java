package io.rpcnet.internal.gossip;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.scalecube.cluster.Member;

/**
 * Tracks which members have recently sent a message. Thread-safe.
 */
final class LivenessTracker {

	/** Less than the time in which the engine removes a member that has crashed. */
	private static final int QUIET_ROUNDS = 4;

	private final Rounds rounds;

	// By address, because a message names only the address of its sender. Another process
	// may have the address of a member by now
	private final Map<String, LastMessage> lastMessages = new ConcurrentHashMap<>();

	// The addresses of members whose last probe has failed
	private final Set<String> overdue = ConcurrentHashMap.newKeySet();

	// The address of the member whose response was the last to be late
	private volatile String lastLate = "";

	LivenessTracker(Rounds rounds) {
		this.rounds = rounds;
	}

	/**
	 * Record that a member has joined, and that its address belongs to it from now on.
	 */
	void joined(Member member) {
		this.lastMessages.put(member.address(), new LastMessage(member.id(), this.rounds.current()));
	}

	/**
	 * Record that a message has come from a member.
	 * @param address the address that the member advertises
	 */
	void recordMessage(String address) {
		LastMessage last = this.lastMessages.get(address);
		long now = this.rounds.current();
		if (last != null && last.round != now) {
			this.lastMessages.replace(address, last, new LastMessage(last.memberId, now));
		}
	}

	/**
	 * Record that a member has responded to a request of this node. Repeated late
	 * responses of one member show that the member is slow, not this node, so they count
	 * only once, unless there is no other member to compare it with.
	 * @param address the address that the member advertises
	 */
	void recordResponse(String address) {
		if (this.overdue.remove(address) && (!address.equals(this.lastLate) || this.lastMessages.size() == 1)) {
			this.lastLate = address;
			this.rounds.recordLateResponse();
		}
	}

	/**
	 * Record that a probe has failed, so that the next response of the member is late.
	 */
	void recordFailedProbe(Member member) {
		if (hasSentSince(member, 0)) {
			this.overdue.add(member.address());
		}
	}

	/**
	 * Return whether a message from a member arrived in the last two seconds, or earlier
	 * if this node is slow itself.
	 */
	boolean isAlive(Member member) {
		return hasSentSince(member, this.rounds.current() - QUIET_ROUNDS + 1);
	}

	/**
	 * Return whether a message from a member arrived in the given round or later.
	 */
	boolean hasSentSince(Member member, long round) {
		LastMessage last = this.lastMessages.get(member.address());
		return last != null && last.memberId.equals(member.id()) && last.round >= round;
	}

	/**
	 * Forget a member, and ignore further messages from its address.
	 */
	void gone(Member member) {
		this.overdue.remove(member.address());
		this.lastMessages.computeIfPresent(member.address(),
				(address, last) -> last.memberId.equals(member.id()) ? null : last);
	}

	private record LastMessage(String memberId, long round) {

	}

}
