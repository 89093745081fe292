package io.rpcnet.internal.client;

import java.util.List;
import java.util.Random;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.rsocket.Payload;
import io.rsocket.RSocket;
import io.rsocket.util.DefaultPayload;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;
import reactor.test.StepVerifier;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.balancer.NodeConnection;
import io.rpcnet.internal.wire.NotExecutedException;
import io.rpcnet.internal.wire.WireErrors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.withSettings;

/**
 * Tests for {@link StreamResponses} and {@link SentStream}: a channel that is sent to one
 * node after another. The caller and each node have a thread of their own.
 */
class StreamResponsesTests {

	private static final int CALLS = 1000;

	private static final Throwable REFUSAL = WireErrors.encode(new NotExecutedException("refused", null), null);

	private final NodeConnection connection = mock(NodeConnection.class, withSettings().stubOnly());

	private final List<ExecutorService> loops = Stream.generate(Executors::newSingleThreadExecutor).limit(3).toList();

	private final Scheduler caller = Schedulers.fromExecutorService(Executors.newSingleThreadExecutor());

	@BeforeEach
	void connect() {
		given(this.connection.begin()).willReturn(mock(RSocket.class, withSettings().stubOnly()));
	}

	@AfterEach
	void stop() {
		this.loops.forEach(ExecutorService::shutdownNow);
		this.caller.dispose();
	}

	@Test
	void whenNodesRefuseAChannelThenTheNextGetsAllOfIt() throws Exception {
		for (int seed = 0; seed < CALLS; seed++) {
			Random random = new Random(seed);
			int items = random.nextInt(5);
			boolean greeted = items == 0 || random.nextBoolean();
			Flux<Payload> answers = new StreamResponses(call(random, items, greeted));
			List<Integer> answered = answers.publishOn(this.caller, 1 + random.nextInt(4))
				.map((answer) -> Integer.valueOf(answer.getDataUtf8()))
				.collectList()
				.toFuture()
				.get(10, TimeUnit.SECONDS);
			assertThat(answered).as("seed %d", seed)
				.containsExactlyElementsOf(IntStream.range(greeted ? -1 : 0, items).boxed().toList());
		}
	}

	@Test
	void whenValuesCannotBeWrittenThenTheirCallAloneFails() {
		ClientCall call = mock(ClientCall.class, withSettings().stubOnly());
		given(call.retry()).willReturn(RetryPolicy.DEFAULT);
		given(call.pickNode(any())).willReturn(this.connection);
		given(call.sendStream(any(), any())).willReturn(Flux.<Payload>never().doOnRequest((n) -> {
			throw new NoClassDefFoundError("of the caller");
		}));
		StepVerifier.create(new StreamResponses(call)).expectErrorMessage("of the caller").verify();
		given(call.sendStream(any(), any())).willThrow(new NoClassDefFoundError("of the caller"));
		StepVerifier.create(new StreamResponses(call)).expectErrorMessage("of the caller").verify();
	}

	private ClientCall call(Random random, int count, boolean greeted) {
		Flux<Integer> items = Flux.range(0, count);
		SentStream stream = new SentStream(random.nextBoolean() ? items : items.publishOn(this.caller, 1));
		int[] refusals = { random.nextInt(3) };
		ClientCall call = mock(ClientCall.class, withSettings().stubOnly());
		given(call.retry()).willReturn(RetryPolicy.DEFAULT);
		given(call.pickNode(any())).willReturn(this.connection);
		given(call.isSettled()).willAnswer((invocation) -> stream.isSettled());
		given(call.decode(any())).willReturn(new RpcException(RpcStatus.UNAVAILABLE, "refused"));
		RetryCoordinator[] attempts = new RetryCoordinator[1];
		given(call.attempts()).willAnswer((invocation) -> attempts[0]);
		given(call.attempts(any())).willAnswer((invocation) -> {
			attempts[0] = (attempts[0] != null) ? attempts[0] : new RetryCoordinator(call, RetryPolicy.DEFAULT,
					new RetryBudget(20, 0), invocation.getArgument(0));
			return attempts[0];
		});
		willAnswer((invocation) -> {
			stream.settle();
			return null;
		}).given(call).settle();
		given(call.sendStream(any(), any())).willAnswer((invocation) -> new Channel(
				greeted ? Flux.concat(Mono.fromCallable(() -> -1), stream.attempt()) : stream.attempt(),
				this.loops.get(random.nextInt(this.loops.size())), refusals[0]-- > 0));
		return call;
	}

	/**
	 * A channel as RSocket makes it: the request is sent with the first item, and the
	 * node requests more items when its responses are requested. It returns each item.
	 */
	private static final class Channel extends Flux<Payload> implements CoreSubscriber<Object>, Subscription {

		private final Flux<?> items;

		private final Executor loop;

		private final boolean refuses;

		private CoreSubscriber<? super Payload> actual;

		private Subscription upstream;

		private long unsent = -1;

		private boolean sent;

		private Channel(Flux<?> items, Executor loop, boolean refuses) {
			this.items = items;
			this.loop = loop;
			this.refuses = refuses;
		}

		@Override
		public void subscribe(CoreSubscriber<? super Payload> actual) {
			this.actual = actual;
			this.items.subscribe(this);
		}

		@Override
		public void onSubscribe(Subscription subscription) {
			this.upstream = subscription;
			this.actual.onSubscribe(this);
		}

		@Override
		public void request(long n) {
			boolean first;
			synchronized (this) {
				first = this.unsent < 0;
				this.unsent = first ? n - 1 : this.unsent + n;
			}
			if (first) {
				this.upstream.request(1);
			}
			else {
				this.loop.execute(this::ask);
			}
		}

		private void ask() {
			long n;
			synchronized (this) {
				n = this.sent ? this.unsent : 0;
				this.unsent -= n;
			}
			if (n > 0) {
				this.upstream.request(n);
			}
		}

		@Override
		public void onNext(Object item) {
			this.loop.execute(() -> answer(item));
		}

		private void answer(Object item) {
			if (this.refuses) {
				this.upstream.cancel();
				this.actual.onError(REFUSAL);
				return;
			}
			this.actual.onNext(DefaultPayload.create(item.toString()));
			synchronized (this) {
				this.sent = true;
			}
			ask();
		}

		@Override
		public void onError(Throwable failure) {
			this.loop.execute(() -> this.actual.onError(failure));
		}

		@Override
		public void onComplete() {
			if (!this.refuses) {
				this.loop.execute(this.actual::onComplete);
			}
		}

		@Override
		public void cancel() {
			this.upstream.cancel();
		}

	}

}
