package io.rpcnet.internal.gossip;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

import io.scalecube.cluster.Member;
import io.scalecube.cluster.membership.MembershipEvent;

/**
 * Holds back the removal of a member that was heard recently, and asks the member for a
 * sign of life. If it answers, the engine adds it again, and the listener never learns of
 * the removal.
 * <p>
 * The engine removes a member if no refutation arrives in time, even if the member has
 * answered other questions since. Runs on the thread of the engine.
 */
final class RemovalCheck {

	/** Enough for the engine to ask three times for the metadata of a member. */
	private static final int MAX_ROUNDS = 20;

	private final Rounds rounds;

	private final LivenessTracker signs;

	private final Consumer<Member> caller;

	private final Consumer<MembershipEvent> listener;

	private final Map<Member, MembershipEvent> heldBack = new HashMap<>();

	/**
	 * Create a check without members.
	 * @param caller asks a member for a sign of life, without waiting for the answer
	 * @param listener receives membership events
	 */
	RemovalCheck(Rounds rounds, LivenessTracker signs, Consumer<Member> caller, Consumer<MembershipEvent> listener) {
		this.rounds = rounds;
		this.signs = signs;
		this.caller = caller;
		this.listener = listener;
	}

	/**
	 * Pass an event of the engine to the listener, unless it is a doubtful removal.
	 */
	void changed(MembershipEvent event) {
		Member member = event.member();
		if (event.isAdded()) {
			this.heldBack.remove(member);
			this.signs.joined(member);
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
		if (this.signs.isHeard(member) && round <= MAX_ROUNDS) {
			this.caller.accept(member);
			this.rounds.after(1, () -> judge(removal, round + 1));
		}
		else {
			this.heldBack.remove(member);
			this.signs.gone(member);
			this.listener.accept(removal);
		}
	}

}
