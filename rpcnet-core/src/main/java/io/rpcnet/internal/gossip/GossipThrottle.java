package io.rpcnet.internal.gossip;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

import io.scalecube.cluster.transport.api.Message;

/**
 * Limits how often this node sends each membership record, so that the gossip of one
 * change grows linearly with the cluster. The engine would send each gossip about
 * {@code 6 × log2 n} times.
 * <p>
 * In each period, the engine sends all its gossips to one member after another. Many
 * members may have started a gossip with the same record, above all when a network
 * partition begins or ends. A member gets only one of these, or they would use up the
 * record's budget. Runs on the thread of the engine.
 *
 * @see "TransmitLimitedQueue in HashiCorp's memberlist"
 */
final class GossipThrottle {

	/**
	 * If each member sends a record k times, it misses a member with probability e^-k.
	 * That member gets the record with a later SYNC.
	 */
	static final int SENDS_PER_RECORD = 14;

	/** Longer than the engine spreads a gossip, and tries to fetch metadata. */
	static final int REMEMBERED_ROUNDS = 30;

	/**
	 * The engine gossips a new member only when it has the metadata, and the requests for
	 * this many members are spread over one round at most.
	 */
	private static final int MEMBERS_PER_ROUND = 16;

	/**
	 * Well below the burst that {@link GossipRateLimiter} allows. A paused connection
	 * would also delay responses to probes and metadata requests.
	 */
	static final int MAX_BATCH = 250;

	private final Rounds rounds;

	private final KnownMembers knownMembers;

	// By record, the oldest first
	private final Map<Object, Sends> records = new LinkedHashMap<>();

	/** The records that each address has been sent in this period. */
	private final Map<String, Set<Sends>> batches = new HashMap<>();

	GossipThrottle(Rounds rounds, KnownMembers knownMembers) {
		this.rounds = rounds;
		this.knownMembers = knownMembers;
	}

	/**
	 * Remember that the records of a message are being gossiped.
	 * @return whether any of them was unknown
	 */
	boolean remember(MembershipRecords gossiped) {
		long oldest = this.rounds.current() - REMEMBERED_ROUNDS - this.knownMembers.count() / MEMBERS_PER_ROUND;
		Iterator<Sends> sends = this.records.values().iterator();
		while (sends.hasNext() && sends.next().firstRound < oldest) {
			sends.remove();
		}
		int before = this.records.size();
		gossiped.records().forEach(this::sendsOf);
		return this.records.size() > before;
	}

	/**
	 * Count a message of the gossip protocol, unless it is to be dropped. A message to a
	 * suspected member is not counted, so that a network partition does not use up the
	 * budget.
	 * @return whether to send it
	 */
	boolean tryAcquire(String address, Message message) {
		Sends sends = sendsOf(MembershipRecords.of(message).records().get(0));
		Set<Sends> batch = this.batches.computeIfAbsent(address, (key) -> new HashSet<>());
		if (sends.count == SENDS_PER_RECORD || batch.size() == MAX_BATCH || !batch.add(sends)) {
			return false;
		}
		sends.count += this.knownMembers.suspicions().isSuspected(address) ? 0 : 1;
		return true;
	}

	void endPeriod() {
		this.batches.clear();
	}

	private Sends sendsOf(Object record) {
		return this.records.computeIfAbsent(record, (key) -> new Sends(this.rounds.current()));
	}

	private static final class Sends {

		private final long firstRound;

		private int count;

		private Sends(long firstRound) {
			this.firstRound = firstRound;
		}

	}

}
