package io.rpcnet.internal.gossip;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import io.scalecube.cluster.Member;
import io.scalecube.cluster.membership.MembershipEvent;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import reactor.core.scheduler.Schedulers;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link RemovalCheck}.
 */
class RemovalCheckTests {

	private static final Member member = member("a");

	private static final MembershipEvent removed = MembershipEvent.createRemoved(member, null, 0);

	private final List<Member> probed = new ArrayList<>();

	private final List<Member> called = new ArrayList<>();

	private final List<MembershipEvent> told = new ArrayList<>();

	private final Rounds rounds = new Rounds(Schedulers.immediate());

	private final LivenessTracker liveness = new LivenessTracker(this.rounds);

	private final RemovalCheck removalCheck = new RemovalCheck(this.rounds, this.liveness, this.probed::add,
			this.called::add, this.told::add);

	@BeforeEach
	void join() {
		this.removalCheck.changed(added(member));
		this.told.clear();
	}

	@Test
	void silentMemberIsRemovedAtOnce() {
		rounds(4);
		this.removalCheck.changed(removed);
		assertThat(this.told).containsExactly(removed);
		assertThat(this.called).isEmpty();
	}

	@Test
	void memberThatWasHeardIsAskedAndStaysWhenItResponds() {
		rounds(4);
		this.liveness.recordMessage(member.address());
		this.removalCheck.changed(removed);
		assertThat(this.called).containsExactly(member);
		MembershipEvent again = added(member);
		this.removalCheck.changed(again);
		rounds(30);
		assertThat(this.told).containsExactly(again);
	}

	@Test
	void memberThatFallsSilentIsRemovedThen() {
		this.removalCheck.changed(removed);
		rounds(3);
		assertThat(this.told).isEmpty();
		rounds(1);
		assertThat(this.told).containsExactly(removed);
		rounds(1);
		assertThat(this.told).hasSize(1);
	}

	@Test
	void memberThatIsNotAddedAgainIsRemovedInTheEnd() {
		this.removalCheck.changed(removed);
		for (int round = 0; round < 21; round++) {
			assertThat(this.told).isEmpty();
			this.liveness.recordMessage(member.address());
			rounds(1);
		}
		assertThat(this.told).containsExactly(removed);
	}

	@Test
	void memberWhoseAddressIsTakenIsRemovedAtOnce() {
		this.removalCheck.changed(added(member("b")));
		this.liveness.recordMessage(member.address());
		this.removalCheck.changed(removed);
		assertThat(this.told).last().isEqualTo(removed);
	}

	@Test
	void memberThatStaysSuspectedIsProbedAndAskedOnceItResponds() {
		suspectFor(RemovalCheck.OVERDUE_ROUNDS);
		assertThat(this.probed).isEmpty();
		suspectFor(2);
		assertThat(this.probed).containsExactly(member, member);
		assertThat(this.called).isEmpty();
		this.liveness.recordMessage(member.address());
		suspectFor(1);
		assertThat(this.called).containsExactly(member);
	}

	@Test
	void eachSuspicionGetsItsOwnTimeForARefutation() {
		suspectFor(RemovalCheck.OVERDUE_ROUNDS);
		this.removalCheck.checkSuspects(Set.of());
		suspectFor(RemovalCheck.OVERDUE_ROUNDS);
		assertThat(this.probed).isEmpty();
	}

	private void suspectFor(int rounds) {
		for (int round = 0; round < rounds; round++) {
			this.rounds.next();
			this.removalCheck.checkSuspects(Set.of(member));
		}
	}

	private void rounds(int count) {
		for (int round = 0; round < count; round++) {
			this.rounds.next();
		}
	}

	private static MembershipEvent added(Member member) {
		return MembershipEvent.createAdded(member, null, 0);
	}

	private static Member member(String id) {
		return new Member(id, null, "10.0.0.1:7946", "rpcnet");
	}

}
