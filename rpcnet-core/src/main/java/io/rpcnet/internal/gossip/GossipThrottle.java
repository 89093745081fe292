package io.rpcnet.internal.gossip;

import java.util.HashMap;
import java.util.Map;

import io.scalecube.cluster.transport.api.Message;

/**
 * Limits how often a membership record is sent while there is much gossip. The engine
 * sends each gossip about {@code 6 × log2 n} times, in separate messages, and starts
 * another one for a record that it finds in a SYNC. If that delays members, they suspect
 * each other, which causes more gossip. Runs on the thread of the engine.
 *
 * @see "TransmitLimitedQueue in HashiCorp's memberlist"
 */
final class GossipThrottle {

	/** The messages of a round that are never dropped: enough for two gossips. */
	static final int UNLIMITED_PER_ROUND = 30;

	/**
	 * If each member sends a record k times, it misses a member with probability e^-k.
	 */
	static final int SENDS_PER_RECORD = 9;

	/** Longer than the engine spreads a gossip. */
	static final int REMEMBERED_ROUNDS = 20;

	private final Rounds rounds;

	// By record
	private final Map<Object, Sends> sends = new HashMap<>();

	private long round;

	private int sentInRound;

	GossipThrottle(Rounds rounds) {
		this.rounds = rounds;
	}

	/**
	 * Count a message of the gossip protocol, unless it is to be dropped.
	 * @return whether to send it
	 */
	boolean tryAcquire(Message message) {
		if (this.round != this.rounds.current()) {
			beginRound();
		}
		Sends ofRecord = this.sends.computeIfAbsent(MembershipRecords.keyOf(message), (key) -> new Sends(this.round));
		if (this.sentInRound >= UNLIMITED_PER_ROUND && ofRecord.count >= SENDS_PER_RECORD) {
			return false;
		}
		this.sentInRound++;
		ofRecord.count++;
		return true;
	}

	private void beginRound() {
		this.round = this.rounds.current();
		this.sentInRound = 0;
		this.sends.values().removeIf((ofRecord) -> this.round - ofRecord.firstRound > REMEMBERED_ROUNDS);
	}

	private static final class Sends {

		private final long firstRound;

		private int count;

		private Sends(long firstRound) {
			this.firstRound = firstRound;
		}

	}

}
