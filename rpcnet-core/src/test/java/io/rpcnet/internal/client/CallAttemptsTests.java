package io.rpcnet.internal.client;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.rsocket.Payload;
import io.rsocket.RSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;
import reactor.test.StepVerifier;

import io.rpcnet.RpcContract;
import io.rpcnet.internal.balancer.NodeConnections;
import io.rpcnet.internal.call.CallMonitor;
import io.rpcnet.internal.client.settings.ClientSettings;
import io.rpcnet.internal.client.settings.ContractSettings;
import io.rpcnet.internal.client.settings.RetryPolicy;
import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.connection.TestConnections;
import io.rpcnet.internal.contract.ListedErrors;
import io.rpcnet.internal.credentials.ClientTokens;
import io.rpcnet.internal.log.StartupWarnings;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.proxy.ProxyRpcClientFactory;
import io.rpcnet.internal.settings.Refreshable;
import io.rpcnet.internal.wire.NotExecutedException;
import io.rpcnet.internal.wire.WireErrors;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link CallAttempts} and {@link SentStream}: a channel that is sent to one
 * node after another. The caller and each node have a thread of their own.
 */
class CallAttemptsTests {

	private static final int CALLS = 1000;

	private static final Throwable REFUSAL = WireErrors.encode(new NotExecutedException("refused", null), null);

	private final EventLoops eventLoops = new EventLoops("test", 1);

	private final NodeConnections connections = TestConnections.toNodes(null, (address) -> Mono.just(socket()),
			() -> this.eventLoops);

	private final List<ExecutorService> loops = Stream.generate(Executors::newSingleThreadExecutor).limit(3).toList();

	private final Scheduler caller = Schedulers.fromExecutorService(Executors.newSingleThreadExecutor());

	private volatile Function<Publisher<Payload>, Flux<Payload>> nodes;

	@AfterEach
	void stop() {
		this.loops.forEach(ExecutorService::shutdownNow);
		this.caller.dispose();
		this.connections.close();
		this.eventLoops.close();
	}

	@Test
	void whenNodesRejectAChannelThenTheNextGetsAllOfIt() {
		Echo echo = client();
		for (int seed = 0; seed < CALLS; seed++) {
			Random random = new Random(seed);
			int count = random.nextInt(5);
			boolean greeted = count == 0 || random.nextBoolean();
			AtomicInteger refusals = new AtomicInteger(random.nextInt(3));
			this.nodes = (request) -> new Channel(Flux.from(request), this.loops.get(random.nextInt(this.loops.size())),
					refusals.getAndDecrement() > 0);
			Flux<byte[]> items = Flux.range(0, count).map((item) -> new byte[] { item.byteValue() });
			Flux<byte[]> sent = random.nextBoolean() ? items : items.publishOn(this.caller, 1);
			Flux<byte[]> answers = greeted ? echo.greeted(new byte[] { -1 }, sent) : echo.plain(sent);
			List<Integer> answered = answers.publishOn(this.caller, 1 + random.nextInt(4))
				// The greeting comes back in the CBOR array of the arguments
				.map((answer) -> (int) answer[answer.length - 1])
				.collectList()
				.block(SOON);
			assertThat(answered).as("seed %d", seed)
				.containsExactlyElementsOf(IntStream.range(greeted ? -1 : 0, count).boxed().toList());
		}
	}

	@Test
	void whenValuesCannotBeWrittenThenTheirCallAloneFails() {
		Echo echo = client();
		Error error = new NoClassDefFoundError("of the caller");
		this.nodes = (request) -> Flux.<Payload>never().doOnRequest((n) -> {
			throw error;
		});
		StepVerifier.create(echo.plain(Flux.empty()))
			.expectErrorSatisfies((failure) -> assertThat(failure).rootCause().isSameAs(error))
			.verify(SOON);
		this.nodes = (request) -> {
			throw error;
		};
		StepVerifier.create(echo.plain(Flux.empty()))
			.expectErrorSatisfies((failure) -> assertThat(failure).rootCause().isSameAs(error))
			.verify(SOON);
	}

	/** Return a client that is connected to three nodes. */
	private Echo client() {
		ContractSettings contract = new ContractSettings(SOON, null, SOON, PayloadCodecs.CBOR, Map.of(),
				List.of("127.0.0.1:1", "127.0.0.1:2", "127.0.0.1:3"), Map.of(), null, null, 0, RetryPolicy.DEFAULT,
				List.of(), true);
		ClientSettings settings = new ClientSettings(SOON, SOON, PayloadCodecs.CBOR, RetryPolicy.DEFAULT,
				Map.of("test.Echo", contract));
		return new ProxyRpcClientFactory(this.connections, PayloadCodecs.with(List.of()), ListedErrors.NONE,
				new Refreshable<>(settings), List.of(), CallMonitor.of(List.of()), null, ClientTokens.NONE, null,
				(type) -> null, StartupWarnings.current())
			.create(Echo.class);
	}

	private RSocket socket() {
		Sinks.Empty<Void> closed = Sinks.empty();
		return new RSocket() {

			@Override
			public Flux<Payload> requestChannel(Publisher<Payload> request) {
				return CallAttemptsTests.this.nodes.apply(request);
			}

			@Override
			public void dispose() {
				closed.tryEmitEmpty();
			}

			@Override
			public Mono<Void> onClose() {
				return closed.asMono();
			}

		};
	}

	@RpcContract(name = "test.Echo")
	interface Echo {

		Flux<byte[]> plain(Flux<byte[]> items);

		Flux<byte[]> greeted(byte[] greeting, Flux<byte[]> items);

	}

	/**
	 * A channel as RSocket makes it: the request is sent with the first item, and the
	 * node requests more items when its responses are requested. It returns each item.
	 */
	private static final class Channel extends Flux<Payload> implements CoreSubscriber<Payload>, Subscription {

		private final Flux<Payload> items;

		private final Executor loop;

		private final boolean refuses;

		private CoreSubscriber<? super Payload> actual;

		private Subscription upstream;

		private long unsent = -1;

		private boolean sent;

		private Channel(Flux<Payload> items, Executor loop, boolean refuses) {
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
		public void onNext(Payload item) {
			this.loop.execute(() -> answer(item));
		}

		private void answer(Payload item) {
			if (this.refuses) {
				this.upstream.cancel();
				this.actual.onError(REFUSAL);
				return;
			}
			this.actual.onNext(item);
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
