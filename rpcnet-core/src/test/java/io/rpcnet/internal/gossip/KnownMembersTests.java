package io.rpcnet.internal.gossip;

import java.time.Duration;

import io.scalecube.cluster.Member;
import io.scalecube.cluster.membership.MemberStatus;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link KnownMembers}.
 */
class KnownMembersTests {

	private static final Member self = member("self", 1);

	private static final Member other = member("other", 2);

	private long now;

	private final KnownMembers knownMembers = new KnownMembers(() -> this.now);

	@BeforeEach
	void begin() {
		this.knownMembers.begin(self, (id) -> {
		});
	}

	@Test
	void strangerThatIsAliveIsAdmitted() {
		assertThat(objection(other, MemberStatus.ALIVE, 5)).isNull();
		assertThat(this.knownMembers.has("other")).isTrue();
		assertThat(this.knownMembers.count()).isOne();
		this.knownMembers.joined(other);
		assertThat(this.knownMembers.count()).isEqualTo(2);
	}

	@Test
	void strangerThatLeavesNoLongerJoins() {
		assertThat(objection(other, MemberStatus.LEAVING, 1)).isNull();
		pass(Duration.ofSeconds(1));
		assertThat(objection(other, MemberStatus.ALIVE, 0)).isEmpty();
		assertThat(this.knownMembers.hasLeft(other)).isTrue();
	}

	@Test
	void strangerCannotBeSuspected() {
		assertThat(objection(other, MemberStatus.SUSPECT, 5)).isEmpty();
		assertThat(this.knownMembers.has("other")).isFalse();
	}

	@Test
	void memberCanLeaveAndBeSuspected() {
		join(0);
		assertThat(objection(other, MemberStatus.SUSPECT, 0)).isNull();
		assertThat(objection(other, MemberStatus.ALIVE, 1)).isNull();
		assertThat(objection(other, MemberStatus.LEAVING, 2)).isNull();
	}

	@ParameterizedTest
	@EnumSource(names = { "ALIVE", "SUSPECT", "LEAVING" })
	void memberCannotChangeItsAddress(MemberStatus status) {
		join(0);
		assertThat(objection(member("other", 3), status, 1)).contains("10.0.0.2:7946");
		assertThat(objection(member("self", 3), status, 1)).contains("10.0.0.1:7946");
	}

	@Test
	void repetitionWithinASecondIsRejected() {
		join(7);
		assertThat(objection(other, MemberStatus.ALIVE, 8)).isNull();
		assertThat(objection(other, MemberStatus.ALIVE, 8)).isEmpty();
		assertThat(objection(other, MemberStatus.ALIVE, 3)).isEmpty();
		assertThat(objection(other, MemberStatus.SUSPECT, 8)).isNull();
		assertThat(objection(other, MemberStatus.SUSPECT, 8)).isEmpty();
		pass(Duration.ofSeconds(1));
		assertThat(objection(other, MemberStatus.SUSPECT, 8)).isNull();
	}

	@Test
	void strangerIsAdmittedOnceASecondUnlessItHasChanged() {
		assertThat(objection(other, MemberStatus.ALIVE, 1)).isNull();
		assertThat(objection(other, MemberStatus.ALIVE, 1)).isEmpty();
		assertThat(objection(other, MemberStatus.ALIVE, 2)).isNull();
		assertThat(objection(other, MemberStatus.ALIVE, 2)).isEmpty();
		pass(Duration.ofSeconds(1));
		assertThat(objection(other, MemberStatus.ALIVE, 2)).isNull();
	}

	@Test
	void whenThisNodeLeavesThenRecordsAboutItAreRejected() {
		this.knownMembers.leave();
		assertThat(objection(self, MemberStatus.LEAVING, 1)).isEmpty();
		assertThat(objection(other, MemberStatus.ALIVE, 1)).isNull();
	}

	@Test
	void incarnationRisesOnlySlowly() {
		join(5);
		assertThat(objection(other, MemberStatus.SUSPECT, 1 << 30)).contains("1073741824");
		assertThat(objection(other, MemberStatus.ALIVE, 2005)).isNull();
		assertThat(objection(other, MemberStatus.ALIVE, 2006)).isNotEmpty();
		pass(Duration.ofSeconds(1));
		assertThat(objection(other, MemberStatus.ALIVE, 2205)).isNull();
		assertThat(objection(other, MemberStatus.ALIVE, 2206)).isNotEmpty();
	}

	@Test
	void incarnationOfThisNodeRisesMoreSlowly() {
		assertThat(objection(self, MemberStatus.SUSPECT, 1 << 30)).isNotEmpty();
		assertThat(objection(self, MemberStatus.SUSPECT, 1001)).isNotEmpty();
		assertThat(objection(self, MemberStatus.SUSPECT, 1000)).isNull();
	}

	@Test
	void thisNodeCanBeSuspectedAfterAnyNumberOfChanges() {
		for (int change = 0; change < 5000; change++) {
			this.knownMembers.countChange(self);
		}
		assertThat(objection(self, MemberStatus.SUSPECT, 5000)).isNull();
	}

	@Test
	void secretConfirmsOnlyTheIncarnationOfItsMember() {
		join(0);
		Member third = member("third", 3);
		this.knownMembers.joined(third);
		String secret = this.knownMembers.secretOf(other);
		assertThat(this.knownMembers.admit(null, this.knownMembers.secretOf(third), other, MemberStatus.ALIVE, 5000))
			.isNotEmpty();
		assertThat(this.knownMembers.admit(null, null, other, MemberStatus.ALIVE, 5000)).isNotEmpty();
		assertThat(this.knownMembers.admit(null, secret, other, MemberStatus.ALIVE, 5000)).isNull();
	}

	@Test
	void numberOfStrangersIsLimited() {
		for (int number = 0; number < 1024; number++) {
			assertThat(objection(member("n" + number, number), MemberStatus.ALIVE, 0)).isNull();
		}
		assertThat(objection(other, MemberStatus.ALIVE, 0)).contains("too many");
		pass(Duration.ofSeconds(11));
		assertThat(objection(other, MemberStatus.ALIVE, 0)).isNull();
		assertThat(this.knownMembers.has("n0")).isFalse();
	}

	@Test
	void numberOfMembersIsLimited() {
		for (int number = 1; number < 4096; number++) {
			Member member = member("n" + number, number);
			assertThat(objection(member, MemberStatus.ALIVE, 0)).isNull();
			this.knownMembers.joined(member);
		}
		assertThat(objection(other, MemberStatus.ALIVE, 0)).contains("too many");
		this.knownMembers.gone(member("n1", 1));
		assertThat(objection(other, MemberStatus.ALIVE, 0)).isNull();
	}

	private void join(int incarnation) {
		assertThat(objection(other, MemberStatus.ALIVE, incarnation)).isNull();
		this.knownMembers.joined(other);
	}

	private void pass(Duration time) {
		this.now += time.toNanos() + 1;
	}

	private String objection(Member member, MemberStatus status, int incarnation) {
		return this.knownMembers.admit(member, status, incarnation);
	}

	private static Member member(String id, int number) {
		return new Member(id, null, "10.0.0." + number + ":7946", "rpcnet");
	}

}
