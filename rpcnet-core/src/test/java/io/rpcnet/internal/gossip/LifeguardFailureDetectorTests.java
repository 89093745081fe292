package io.rpcnet.internal.gossip;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.scalecube.cluster.Member;
import io.scalecube.cluster.membership.MemberStatus;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import reactor.core.scheduler.Schedulers;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LifeguardFailureDetector}.
 */
class LifeguardFailureDetectorTests {

	private static final Member member = new Member("a", null, "10.0.0.1:7946", "rpcnet");

	private final TestFailureDetector detector = new TestFailureDetector();

	private final Rounds rounds = new Rounds(Schedulers.immediate());

	private final LivenessTracker liveness = new LivenessTracker(this.rounds);

	private final Suspicions suspicions = new Suspicions();

	private final List<MemberStatus> passed = new ArrayList<>();

	private final List<Member> probed = new ArrayList<>();

	@BeforeEach
	void listen() {
		this.liveness.joined(member);
		rounds(4);
		this.detector.listen()
			.flatMap(new LifeguardFailureDetector(this.rounds, this.liveness, this.suspicions, this.probed::add)::judge)
			.subscribe((event) -> this.passed.add(event.status()));
	}

	@Test
	void silentMemberIsSuspectedAfterTwoRounds() {
		find(MemberStatus.SUSPECT);
		rounds(1);
		assertThat(this.passed).isEmpty();
		rounds(1);
		assertThat(this.passed).containsExactly(MemberStatus.SUSPECT);
		assertThat(this.suspicions.isSuspected(member.address())).isTrue();
		assertThat(this.probed).containsExactly(member, member);
	}

	@Test
	void onlyAResponseAfterAFailedProbeSlowsThisNodeDown() {
		this.liveness.recordResponse(member.address());
		find(MemberStatus.SUSPECT);
		rounds(1);
		assertThat(this.rounds.stretch(1)).isOne();
		this.liveness.recordResponse(member.address());
		rounds(1);
		assertThat(this.rounds.stretch(1)).isEqualTo(2);
	}

	@Test
	void lateResponsesOfOneMemberCountOnce() {
		Member other = new Member("b", null, "10.0.0.2:7946", "rpcnet");
		this.liveness.joined(other);
		assertThat(Stream.of(member, member, other, member).map(this::multiplierAfterLateResponse)).containsExactly(2L,
				1L, 2L, 4L);
	}

	@Test
	void allLateResponsesOfTheOnlyOtherMemberCount() {
		assertThat(Stream.of(member, member).map(this::multiplierAfterLateResponse)).containsExactly(2L, 4L);
	}

	private long multiplierAfterLateResponse(Member late) {
		this.liveness.recordFailedProbe(late);
		this.liveness.recordResponse(late.address());
		rounds(1);
		return this.rounds.stretch(1);
	}

	@Test
	void memberThatWasHeardIsNotSuspected() {
		this.liveness.recordMessage(member.address());
		find(MemberStatus.SUSPECT);
		rounds(3);
		assertThat(this.passed).isEmpty();
		assertThat(this.suspicions.suspicions()).isZero();
	}

	@Test
	void memberThatRespondsLateIsNotSuspected() {
		find(MemberStatus.SUSPECT);
		rounds(1);
		this.liveness.recordMessage(member.address());
		rounds(3);
		assertThat(this.passed).isEmpty();
	}

	@Test
	void memberThatAnotherOneReachesIsNotSuspected() {
		find(MemberStatus.ALIVE);
		find(MemberStatus.SUSPECT);
		rounds(3);
		assertThat(this.passed).containsExactly(MemberStatus.ALIVE);
	}

	@Test
	void severalDoubtsAreOneSuspicion() {
		find(MemberStatus.SUSPECT);
		find(MemberStatus.SUSPECT);
		rounds(3);
		assertThat(this.passed).hasSize(1);
		find(MemberStatus.SUSPECT);
		rounds(2);
		assertThat(this.passed).hasSize(2);
	}

	@Test
	void whenAnotherProcessRespondsAtTheAddressThenTheMemberIsGoneAtOnce() {
		this.liveness.recordMessage(member.address());
		find(MemberStatus.DEAD);
		assertThat(this.passed).containsExactly(MemberStatus.DEAD);
		assertThat(this.liveness.isAlive(member)).isFalse();
	}

	private void find(MemberStatus status) {
		this.detector.find(member, status);
	}

	private void rounds(int count) {
		for (int round = 0; round < count; round++) {
			this.rounds.next();
		}
	}

}
