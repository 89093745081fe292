package io.rpcnet.internal.connection;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

import io.rsocket.Payload;
import io.rsocket.RSocket;
import io.rsocket.core.RSocketConnector;
import io.rsocket.transport.netty.client.TcpClientTransport;
import io.rsocket.util.DefaultPayload;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

import io.rpcnet.Relay;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.frame.PayloadMemory;
import io.rpcnet.internal.wire.WireErrors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests that unsent responses cannot take more than the memory for payloads.
 */
class SlowReaderTests {

	private static final int KB = 1024;

	private static final int MB = 1024 * KB;

	private static final int CALLS = 300;

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	private static final long EIGHTH = PayloadMemory.OF_PROCESS.reservable() / 5;

	private final Queue<Runnable> taken = new ConcurrentLinkedQueue<>();

	private final TestListener listener = TestListener.of(new Handler());

	private final Relay link = new Relay();

	private volatile Supplier<Mono<Payload>> responses = Mono::empty;

	SlowReaderTests() throws IOException {
		this.link.leadTo(this.listener.port());
	}

	@AfterEach
	void close() throws IOException {
		this.taken.forEach(Runnable::run);
		this.link.close();
		this.listener.close();
	}

	@ParameterizedTest
	@CsvSource({ "false, 60", "false, 500", "true, 60", "true, 500" })
	void excessOfASlowReaderFailsAndOthersNoticeNothing(boolean stream, int kilobytes) {
		RSocket slow = connect(this.link.port());
		take(8 * EIGHTH - 6 * MB);
		AtomicInteger arrived = new AtomicInteger();
		Sinks.Empty<Void> allArrived = Sinks.empty();
		CompletableFuture<Void> responded = new CompletableFuture<>();
		this.responses = () -> {
			if (arrived.incrementAndGet() == CALLS) {
				this.link.freeze();
				allArrived.tryEmitEmpty();
				responded.complete(null);
			}
			return allArrived.asMono().then(Mono.fromSupplier(() -> bytes(kilobytes * KB)));
		};
		CompletableFuture<List<Throwable>> failures = Flux.range(0, CALLS)
			.flatMap((i) -> failure(stream ? slow.requestStream(bytes(1)).then() : slow.requestResponse(bytes(1))),
					CALLS)
			.collectList()
			.toFuture();
		assertThat(responded).succeedsWithin(TIMEOUT);
		this.responses = () -> Mono.just(bytes(500 * KB));
		assertThat(connect(this.listener.port()).requestResponse(bytes(1)).block(TIMEOUT)).isNotNull();
		this.link.thaw();
		assertThat(failures).succeedsWithin(TIMEOUT);
		assertThat(failures.join()).hasSizeBetween(CALLS / 4, CALLS - 1).allSatisfy(SlowReaderTests::assertDropped);
		// Nothing stays counted
		this.taken.forEach(Runnable::run);
		take(3 * EIGHTH);
		await().atMost(TIMEOUT).until(PayloadMemory.OF_PROCESS::isFree);
	}

	@Test
	void withoutMemoryOnlyResponsesInFragmentsFail() {
		RSocket client = connect(this.listener.port());
		this.responses = () -> {
			take(9 * EIGHTH);
			return Mono.just(bytes(500 * KB));
		};
		assertDropped(failure(client.requestResponse(bytes(20 * KB))).block(TIMEOUT));
		this.responses = () -> Mono.just(bytes(60 * KB));
		assertThat(client.requestResponse(bytes(1)).block(TIMEOUT)).isNotNull();
	}

	private static void assertDropped(Throwable failure) {
		assertThat(WireErrors.decode(failure, "id", false)).hasMessageContaining("has executed the call")
			.matches((ex) -> ex.status() == RpcStatus.RESOURCE_EXHAUSTED && !ex.isRetryable());
		assertThat(WireErrors.decode(failure, "id", true).isRetryable()).isTrue();
	}

	private void take(long bytes) {
		this.taken.add(PayloadMemory.OF_PROCESS.use(bytes));
	}

	// RpcNet's own client would share the memory of the server
	private static RSocket connect(int port) {
		return RSocketConnector.create()
			.fragment(16 * KB)
			.keepAlive(TIMEOUT, TIMEOUT)
			.connect(TcpClientTransport.create("127.0.0.1", port))
			.block(TIMEOUT);
	}

	private static Mono<Throwable> failure(Mono<?> call) {
		return call.then(Mono.<Throwable>empty()).onErrorResume(Mono::just);
	}

	private static Payload bytes(int size) {
		return DefaultPayload.create(new byte[size]);
	}

	private final class Handler implements RSocket {

		@Override
		public Mono<Payload> requestResponse(Payload request) {
			request.release();
			return SlowReaderTests.this.responses.get();
		}

		@Override
		public Flux<Payload> requestStream(Payload request) {
			return requestResponse(request).flux();
		}

	}

}
