package io.rpcnet.internal.gossip;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;

import io.scalecube.cluster.ClusterConfig;
import io.scalecube.cluster.Member;
import io.scalecube.cluster.membership.MembershipEvent;
import io.scalecube.cluster.transport.api.Message;
import io.scalecube.cluster.transport.api.Transport;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.scheduler.VirtualTimeScheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link CachingMetadataStore}.
 */
class CachingMetadataStoreTests {

	private static final Member member = member(1);

	private static final ByteBuffer before = ByteBuffer.wrap(new byte[] { 1 });

	private static final ByteBuffer after = ByteBuffer.wrap(new byte[] { 2 });

	private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();

	private final Peers peers = new Peers();

	private final List<MembershipEvent> changes = new ArrayList<>();

	private final CachingMetadataStore metadata = new CachingMetadataStore(member(100), this.peers.transport(),
			ClusterConfig.defaultLanConfig(), this.clock, (any) -> false, this.changes::add);

	private final List<ByteBuffer> answers = new ArrayList<>();

	@Test
	void knownMemberIsTrustedBeforeItResponds() {
		this.metadata.updateMetadata(member, before);
		fetch(member);
		assertThat(this.answers).containsExactly(before);
		assertThat(this.peers.questions).hasSize(1);
		this.peers.answer(before);
		assertThat(this.changes).isEmpty();
	}

	@Test
	void changeIsReportedWhenTheMemberResponds() {
		this.metadata.updateMetadata(member, before);
		fetch(member);
		this.peers.answer(after);
		assertThat(this.changes).singleElement()
			.satisfies((event) -> assertThat(event.isUpdated()).isTrue())
			.satisfies((event) -> assertThat(event.newMetadata()).isEqualTo(after));
		assertThat(this.metadata.metadata(member)).contains(after);
	}

	@Test
	void lateMemberIsAskedUntilItResponds() {
		this.metadata.updateMetadata(member, before);
		fetch(member);
		for (int i = 0; i < 5; i++) {
			this.peers.fail();
			assertThat(this.peers.questions).isEmpty();
			this.clock.advanceTimeBy(Duration.ofSeconds(1));
		}
		this.peers.answer(after);
		assertThat(this.changes).hasSize(1);
	}

	@Test
	void memberThatHasGoneIsNotAskedAgain() {
		this.metadata.updateMetadata(member, before);
		fetch(member);
		this.peers.fail();
		this.metadata.removeMetadata(member);
		this.clock.advanceTimeBy(Duration.ofSeconds(5));
		assertThat(this.peers.questions).isEmpty();
	}

	@Test
	void changeDuringAQuestionIsAskedForAfterwards() {
		this.metadata.updateMetadata(member, before);
		fetch(member);
		fetch(member);
		fetch(member);
		assertThat(this.peers.questions).hasSize(1);
		this.peers.answer(before);
		assertThat(this.peers.questions).hasSize(1);
		this.peers.answer(after);
		assertThat(this.peers.questions).isEmpty();
		assertThat(this.changes).hasSize(1);
	}

	@Test
	void strangerIsAskedAtOnceAndOnlyOnce() {
		fetch(member);
		fetch(member);
		this.clock.advanceTimeBy(Duration.ZERO);
		assertThat(this.answers).isEmpty();
		assertThat(this.peers.questions).hasSize(1);
		this.peers.answer(after);
		assertThat(this.answers).containsExactly(after, after);
	}

	@Test
	void whenStrangerChangesDuringTheRequestThenItIsAskedAgain() {
		fetch(member);
		this.clock.advanceTimeBy(Duration.ZERO);
		fetch(member);
		fetch(member);
		this.peers.answer(before);
		this.metadata.updateMetadata(member, before);
		this.peers.answer(after);
		assertThat(this.changes).extracting(MembershipEvent::newMetadata).containsExactly(after);
		assertThat(this.peers.questions).isEmpty();
	}

	@Test
	void manyStrangersAreAskedWithinTwoSeconds() {
		IntStream.range(0, 50).forEach((number) -> fetch(member(number)));
		this.clock.advanceTimeBy(Duration.ZERO);
		assertThat(this.peers.questions).hasSizeLessThan(25);
		this.clock.advanceTimeBy(Duration.ofSeconds(2));
		assertThat(this.peers.questions).hasSize(50);
	}

	private void fetch(Member asked) {
		this.metadata.fetchMetadata(asked).subscribe(this.answers::add);
	}

	private static Member member(int number) {
		return new Member("id-" + number, null, "10.0.0." + number + ":7946", "rpcnet");
	}

	/**
	 * The other members, whose responses the test supplies.
	 */
	private static final class Peers {

		private final Deque<Sinks.One<ByteBuffer>> questions = new ArrayDeque<>();

		private void answer(ByteBuffer answer) {
			this.questions.remove().tryEmitValue(answer);
		}

		private void fail() {
			this.questions.remove().tryEmitError(new TimeoutException("late"));
		}

		private Transport transport() {
			Transport transport = mock();
			given(transport.requestResponse(any(), any())).willReturn(Mono.defer(this::ask));
			return transport;
		}

		private Mono<Message> ask() {
			Sinks.One<ByteBuffer> question = Sinks.one();
			this.questions.add(question);
			return question.asMono()
				.flatMap((answer) -> Mono.fromCallable(() -> GossipCodec.metadataResponse(member, answer.array())));
		}

	}

}
