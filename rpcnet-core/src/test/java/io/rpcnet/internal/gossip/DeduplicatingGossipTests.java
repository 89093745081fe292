package io.rpcnet.internal.gossip;

import java.util.ArrayList;
import java.util.List;

import io.scalecube.cluster.Member;
import io.scalecube.cluster.gossip.GossipProtocol;
import io.scalecube.cluster.membership.MemberStatus;
import io.scalecube.cluster.transport.api.Message;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link DeduplicatingGossip}.
 */
class DeduplicatingGossipTests {

	private static final Member self = new Member("self", null, "10.0.0.1:7946", "rpcnet");

	private static final Member other = new Member("other", null, "10.0.0.2:7946", "rpcnet");

	private final Sinks.Many<Message> heard = Sinks.many().multicast().directBestEffort();

	private final List<Message> spread = new ArrayList<>();

	private final Rounds rounds = new Rounds(Schedulers.immediate());

	private final GossipThrottle throttle = new GossipThrottle(this.rounds, new KnownMembers());

	private final DeduplicatingGossip gossip = new DeduplicatingGossip(new EngineGossip(), this.throttle,
			new GossipTimer(Schedulers.immediate()), (any) -> false);

	@BeforeEach
	void listen() {
		this.gossip.listen().subscribe();
	}

	@Test
	void whatIsNewIsSpread() {
		spread(other, MemberStatus.ALIVE);
		assertThat(this.spread).hasSize(1);
	}

	@ParameterizedTest
	@EnumSource(names = { "ALIVE", "SUSPECT", "LEAVING" })
	void whatOthersSpreadIsNotSpreadAgain(MemberStatus status) {
		this.heard.tryEmitNext(record(other, status)).orThrow();
		spread(other, status);
		spread(other, status);
		assertThat(this.spread).isEmpty();
		this.gossip.spread(record(other, status, 1)).subscribe();
		assertThat(this.spread).as("later news").hasSize(1);
	}

	@Test
	void membersOfAResponseAreNotSpread() {
		this.throttle.remember(MembershipRecords.of(GossipFrames.message("sc/membership/syncAck",
				GossipFrames.make("membership.SyncData", List.of(GossipFrames.record(self, MemberStatus.ALIVE, 0),
						GossipFrames.record(other, MemberStatus.ALIVE, 0))))));
		spread(other, MemberStatus.ALIVE);
		assertThat(this.spread).isEmpty();
		this.gossip.spread(record(self, MemberStatus.ALIVE, 1)).subscribe();
		assertThat(this.spread).as("changes of this node").hasSize(1);
	}

	@Test
	void suspicionOfAGossipedMemberIsSpread() {
		this.heard.tryEmitNext(record(other, MemberStatus.ALIVE)).orThrow();
		spread(other, MemberStatus.SUSPECT);
		assertThat(this.spread).hasSize(1);
	}

	@Test
	void whatOthersSpreadLongAgoIsNewAgain() {
		this.heard.tryEmitNext(record(other, MemberStatus.ALIVE)).orThrow();
		for (int round = 0; round <= GossipThrottle.REMEMBERED_ROUNDS; round++) {
			this.rounds.next();
		}
		spread(other, MemberStatus.ALIVE);
		assertThat(this.spread).hasSize(1);
	}

	private void spread(Member member, MemberStatus status) {
		this.gossip.spread(record(member, status)).subscribe();
	}

	private static Message record(Member member, MemberStatus status) {
		return record(member, status, 0);
	}

	private static Message record(Member member, MemberStatus status, int incarnation) {
		return Message.withData(GossipFrames.record(member, status, incarnation))
			.qualifier("sc/membership/gossip")
			.build();
	}

	private final class EngineGossip implements GossipProtocol {

		@Override
		public void start() {
			// Nothing to start
		}

		@Override
		public void stop() {
			// Nothing to stop
		}

		@Override
		public Flux<Message> listen() {
			return DeduplicatingGossipTests.this.heard.asFlux();
		}

		@Override
		public Mono<String> spread(Message message) {
			return Mono.fromCallable(() -> {
				DeduplicatingGossipTests.this.spread.add(message);
				return "id";
			});
		}

	}

}
