package io.rpcnet.internal.client;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.junit.jupiter.api.Test;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscription;
import reactor.core.publisher.BaseSubscriber;
import reactor.core.publisher.Flux;
import reactor.test.StepVerifier;
import reactor.test.publisher.TestPublisher;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link SentStream}.
 */
class SentStreamTests {

	@Test
	void whenNodeAsksForAllBeforeItHasSubscribedThenItIsToldOfTheEnd() {
		SentStream stream = stream(Flux.just("a", "b", "c"));
		refuseFirstItemOf(stream);
		Node node = new Node((subscription) -> {
			subscription.request(1);
			subscription.request(8);
		});
		stream.attempt().subscribe(node);
		assertThat(node.signals).containsExactly("a", "b", "c", "end");
	}

	@Test
	void whenRejectedAttemptSubscribesLateThenTheNextOneKeepsTheStream() {
		SentStream stream = stream(Flux.just("a", "b"));
		Flux<Object> refused = stream.attempt();
		Node node = new Node((subscription) -> {
		});
		stream.attempt().subscribe(node);
		refused.subscribe(new Node(Subscription::cancel));
		node.request(2);
		assertThat(node.signals).containsExactly("a", "b", "end");
	}

	@Test
	void whenNodeRespondsBeforeItAsksThenItGetsTheFirstItemToo() {
		SentStream stream = stream(Flux.just("a", "b"));
		refuseFirstItemOf(stream);
		Node node = new Node((subscription) -> {
		});
		stream.attempt().subscribe(node);
		stream.settle();
		node.request(1);
		node.request(1);
		assertThat(node.signals).containsExactly("a", "b", "end");
	}

	@Test
	void whenSourceBlocksAfterItsFirstItemThenThatOneIsSentAlready() {
		List<Object> sent = new ArrayList<>();
		List<Object> whileItBlocks = new ArrayList<>();
		SentStream stream = stream(Flux.from((subscriber) -> subscriber.onSubscribe(source((n) -> {
			subscriber.onNext("a");
			whileItBlocks.addAll(sent);
		}))));
		stream.attempt().doOnNext(sent::add).subscribe(new Node((subscription) -> subscription.request(1)));
		assertThat(whileItBlocks).containsExactly("a");
	}

	@Test
	void whenSourceThrowsThenItsCallAloneFails() {
		SentStream stream = stream(Flux.from((subscriber) -> subscriber.onSubscribe(source((n) -> throwError()))));
		StepVerifier.create(stream.attempt()).expectErrorMessage("of the caller").verify();
		SentStream refused = stream((subscriber) -> throwError());
		StepVerifier.create(refused.attempt()).expectErrorMessage("of the caller").verify();
	}

	@Test
	void whenCallIsOverThenSourceIsCancelledOnce() {
		TestPublisher<Object> source = TestPublisher.create();
		AtomicInteger cancelled = new AtomicInteger();
		SentStream stream = stream(source.flux().doOnCancel(cancelled::incrementAndGet));
		Node node = new Node((subscription) -> subscription.request(1));
		stream.attempt().subscribe(node);
		node.cancel();
		assertThat(cancelled).hasValue(0);
		stream.settle();
		stream.settle();
		assertThat(cancelled).hasValue(1);
	}

	@Test
	void whenAttemptsGetTheSameBufferThenEachHasItsOwn() {
		ByteBuf item = Unpooled.copyInt(7);
		SentStream stream = stream(Flux.just(item));
		for (int i = 0; i < 3; i++) {
			StepVerifier.create(stream.attempt().cast(ByteBuf.class), 1).assertNext((bytes) -> {
				assertThat(bytes.readInt()).isEqualTo(7);
				bytes.release();
			}).verifyComplete();
		}
		assertThat(item.refCnt()).isPositive();
		stream.settle();
		assertThat(item.refCnt()).isZero();
	}

	private static SentStream stream(Publisher<?> source) {
		return new SentStream(source, UnaryOperator.identity());
	}

	private static void refuseFirstItemOf(SentStream stream) {
		Node refusing = new Node((subscription) -> subscription.request(1));
		stream.attempt().subscribe(refusing);
		assertThat(refusing.signals).containsExactly("a");
		refusing.cancel();
	}

	private static void throwError() {
		throw new NoClassDefFoundError("of the caller");
	}

	private static Subscription source(LongConsumer requested) {
		return new Subscription() {

			@Override
			public void request(long n) {
				requested.accept(n);
			}

			@Override
			public void cancel() {
			}

		};
	}

	/**
	 * What a node sees of the stream.
	 */
	private static final class Node extends BaseSubscriber<Object> {

		private final List<Object> signals = new ArrayList<>();

		private final Consumer<Subscription> begins;

		private Node(Consumer<Subscription> begins) {
			this.begins = begins;
		}

		@Override
		protected void hookOnSubscribe(Subscription subscription) {
			this.begins.accept(subscription);
		}

		@Override
		protected void hookOnNext(Object item) {
			this.signals.add(item);
		}

		@Override
		protected void hookOnComplete() {
			this.signals.add("end");
		}

	}

}
