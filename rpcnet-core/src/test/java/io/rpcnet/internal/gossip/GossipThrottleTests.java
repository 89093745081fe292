package io.rpcnet.internal.gossip;

import java.util.List;
import java.util.stream.IntStream;

import io.scalecube.cluster.Member;
import io.scalecube.cluster.membership.MemberStatus;
import io.scalecube.cluster.transport.api.Message;
import org.junit.jupiter.api.Test;
import reactor.core.scheduler.Schedulers;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link GossipThrottle}.
 */
class GossipThrottleTests {

	private static final Member member = new Member("a", null, "10.0.0.1:7946", "rpcnet");

	private final Rounds rounds = new Rounds(Schedulers.immediate());

	private final KnownMembers knownMembers = new KnownMembers();

	private final GossipThrottle throttle = new GossipThrottle(this.rounds, this.knownMembers);

	@Test
	void eachRecordIsSentAFewTimesWhoeverGossipsIt() {
		assertThat(send(100, MemberStatus.ALIVE, 1)).isEqualTo(GossipThrottle.SENDS_PER_RECORD);
		assertThat(send(100, MemberStatus.SUSPECT, 1)).isEqualTo(GossipThrottle.SENDS_PER_RECORD);
		assertThat(send(100, MemberStatus.ALIVE, 2)).isEqualTo(GossipThrottle.SENDS_PER_RECORD);
		this.rounds.next();
		assertThat(send(100, MemberStatus.ALIVE, 1)).isZero();
	}

	@Test
	void messagesToSuspectedMembersAreNotCounted() {
		this.knownMembers.suspicions().suspected(member);
		assertThat(send(20, MemberStatus.ALIVE, 1)).isEqualTo(20);
		this.knownMembers.suspicions().refuted(member);
		assertThat(send(20, MemberStatus.ALIVE, 1)).isEqualTo(GossipThrottle.SENDS_PER_RECORD);
	}

	@Test
	void oldRecordsAreForgotten() {
		send(100, MemberStatus.ALIVE, 1);
		IntStream.rangeClosed(0, GossipThrottle.REMEMBERED_ROUNDS).forEach((round) -> this.rounds.next());
		this.throttle
			.remember(MembershipRecords.of(gossip("other", GossipFrames.record(member, MemberStatus.ALIVE, 2))));
		assertThat(send(100, MemberStatus.ALIVE, 1)).isEqualTo(GossipThrottle.SENDS_PER_RECORD);
	}

	@Test
	void memberGetsARecordOnceInAPeriod() {
		Object record = GossipFrames.record(member, MemberStatus.ALIVE, 1);
		assertThat(this.throttle.tryAcquire("a:1", gossip("first", record))).isTrue();
		assertThat(this.throttle.tryAcquire("a:1", gossip("second", record))).isFalse();
		assertThat(this.throttle.tryAcquire("b:1", gossip("second", record))).isTrue();
	}

	@Test
	void recordsBeyondABatchKeepTheirBudget() {
		assertThat(IntStream.range(0, 1000)
			.filter((incarnation) -> this.throttle.tryAcquire("a:1",
					gossip("id", GossipFrames.record(member, MemberStatus.ALIVE, incarnation)))))
			.hasSize(GossipThrottle.MAX_BATCH);
		assertThat(send(100, MemberStatus.ALIVE, 999)).isEqualTo(GossipThrottle.SENDS_PER_RECORD);
	}

	private long send(int times, MemberStatus status, int incarnation) {
		return IntStream.range(0, times)
			.mapToObj((gossiper) -> gossip("id-" + gossiper, GossipFrames.record(member, status, incarnation)))
			.filter((message) -> {
				this.throttle.endPeriod();
				return this.throttle.tryAcquire(member.address(), message);
			})
			.count();
	}

	private static Message gossip(String gossiper, Object record) {
		Object gossip = GossipFrames.make("gossip.Gossip", gossiper,
				GossipFrames.message("sc/membership/gossip", record), 1L);
		return GossipFrames.message("sc/gossip/req",
				GossipFrames.make("gossip.GossipRequest", List.of(gossip), gossiper));
	}

}
