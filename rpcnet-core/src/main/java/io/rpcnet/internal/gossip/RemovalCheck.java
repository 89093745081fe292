package io.rpcnet.internal.gossip;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

import io.scalecube.cluster.Member;
import io.scalecube.cluster.membership.MembershipEvent;

/**
 * Delays the removal of a member that has recently sent a message, and sends it a SYNC.
 * If the SYNC_ACK arrives, the engine adds the member again, and the listener never sees
 * the removal.
 * <p>
 * The engine removes a suspected member if no refutation arrives in time, even if the
 * member has sent other messages since. Gossip can miss a node, so this class also probes
 * members that stay suspected. Runs on the thread of the engine.
 */
final class RemovalCheck {

	/** Enough for the engine to ask three times for the metadata of a member. */
	private static final int MAX_ROUNDS = 20;

	/** After this many rounds, the refutation of a suspicion has probably been missed. */
	static final int OVERDUE_ROUNDS = 12;

	private final Rounds rounds;

	private final LivenessTracker liveness;

	private final Consumer<Member> probe;

	private final Consumer<Member> sync;

	private final Consumer<MembershipEvent> listener;

	private final Map<Member, MembershipEvent> heldBack = new HashMap<>();

	private final Map<Member, Integer> suspectedRounds = new HashMap<>();

	/**
	 * Create a check without members.
	 * @param probe sends a request to a member, without waiting for the response
	 * @param sync sends a SYNC to a member, without waiting for the SYNC_ACK
	 * @param listener receives membership events
	 */
	RemovalCheck(Rounds rounds, LivenessTracker liveness, Consumer<Member> probe, Consumer<Member> sync,
			Consumer<MembershipEvent> listener) {
		this.rounds = rounds;
		this.liveness = liveness;
		this.probe = probe;
		this.sync = sync;
		this.listener = listener;
	}

	/**
	 * Probe the members that have been suspected for long, and request the refutation
	 * from those that respond. To be called in each round.
	 */
	void checkSuspects(Set<Member> suspects) {
		this.suspectedRounds.keySet().retainAll(suspects);
		for (Member member : suspects) {
			int overdue = this.suspectedRounds.merge(member, 1, Integer::sum) - OVERDUE_ROUNDS;
			if (overdue > 0 && overdue <= MAX_ROUNDS) {
				(this.liveness.isAlive(member) ? this.sync : this.probe).accept(member);
			}
		}
	}

	/**
	 * Pass an event of the engine to the listener, unless it is a doubtful removal.
	 */
	void changed(MembershipEvent event) {
		Member member = event.member();
		if (event.isAdded()) {
			this.heldBack.remove(member);
			this.liveness.joined(member);
		}
		if (event.isRemoved()) {
			this.heldBack.put(member, event);
			judge(event, 0);
		}
		else {
			this.listener.accept(event);
		}
	}

	private void judge(MembershipEvent removal, int round) {
		Member member = removal.member();
		if (this.heldBack.get(member) != removal) {
			return;
		}
		// Another process may use the address by now
		if (this.liveness.isAlive(member) && round <= MAX_ROUNDS) {
			this.sync.accept(member);
			this.rounds.after(1, () -> judge(removal, round + 1));
		}
		else {
			this.heldBack.remove(member);
			this.liveness.gone(member);
			this.listener.accept(removal);
		}
	}

}
