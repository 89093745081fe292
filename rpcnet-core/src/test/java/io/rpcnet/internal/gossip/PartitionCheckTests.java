package io.rpcnet.internal.gossip;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import io.scalecube.cluster.Member;
import io.scalecube.cluster.membership.MemberStatus;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link PartitionCheck}.
 */
class PartitionCheckTests {

	private static final List<Member> members = IntStream.range(0, 300)
		.mapToObj((number) -> new Member("id-" + number, null, "node-" + number + ":7946", "rpcnet"))
		.toList();

	private final TestFailureDetector detector = new TestFailureDetector();

	private final Rounds rounds = new Rounds(Schedulers.immediate());

	private final LivenessTracker liveness = new LivenessTracker(this.rounds);

	private final List<Member> probed = new ArrayList<>();

	private final List<Member> dead = new ArrayList<>();

	private final PartitionCheck check = new PartitionCheck(this.detector, Mono::just, this.rounds, this.liveness,
			() -> members, this.probed::add);

	@BeforeEach
	void listen() {
		members.forEach(this.liveness::joined);
		rounds(1);
		this.check.listen()
			.filter((event) -> event.status() == MemberStatus.DEAD)
			.subscribe((event) -> this.dead.add(event.member()));
	}

	@Test
	void whenAllAreSilentThenAllFailInTheSameRound() {
		suspect(0, 1, 2);
		rounds(PartitionCheck.ROUNDS - 1);
		assertThat(this.dead).isEmpty();
		rounds(1);
		assertThat(this.dead).hasSameSizeAs(members).hasSameElementsAs(members);
	}

	@Test
	void memberThatRespondsIsNeitherProbedAgainNorRemoved() {
		suspect(0, 1, 2);
		this.liveness.recordMessage(members.get(7).address());
		rounds(PartitionCheck.ROUNDS);
		assertThat(this.probed).containsOnlyOnce(members.get(7));
		assertThat(this.dead).hasSize(members.size() - 1).doesNotContain(members.get(7));
	}

	@Test
	void whenTheNetworkReturnsInTimeThenNoMemberFails() {
		suspect(0, 1, 2);
		rounds(PartitionCheck.ROUNDS - 1);
		members.forEach((member) -> this.liveness.recordMessage(member.address()));
		rounds(PartitionCheck.ROUNDS);
		assertThat(this.dead).isEmpty();
	}

	@Test
	void singleFailuresStartNoCheck() {
		suspect(0, 1, 0);
		this.detector.find(members.get(9), MemberStatus.ALIVE);
		suspect(2, 3);
		assertThat(this.probed).isEmpty();
	}

	@Test
	void onlyOneCheckRunsAtATime() {
		suspect(0, 1, 2, 3, 4, 5);
		assertThat(this.probed).hasSameSizeAs(members);
		rounds(PartitionCheck.ROUNDS);
		this.probed.clear();
		suspect(6, 7, 8);
		assertThat(this.probed).hasSameSizeAs(members);
	}

	@Test
	void onlyManyRemovalsInQuickSuccessionStartACheck() {
		IntStream.range(1, PartitionCheck.REMOVALS).forEach((removal) -> this.check.suspectRemoved());
		rounds(PartitionCheck.ROUNDS + 1);
		IntStream.range(1, PartitionCheck.REMOVALS).forEach((removal) -> this.check.suspectRemoved());
		assertThat(this.probed).isEmpty();
		this.check.suspectRemoved();
		assertThat(this.probed).hasSameSizeAs(members);
	}

	private void suspect(int... numbers) {
		IntStream.of(numbers).forEach((number) -> this.detector.find(members.get(number), MemberStatus.SUSPECT));
	}

	private void rounds(int count) {
		IntStream.range(0, count).forEach((round) -> this.rounds.next());
	}

}
