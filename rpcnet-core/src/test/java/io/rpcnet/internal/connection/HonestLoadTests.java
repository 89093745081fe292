package io.rpcnet.internal.connection;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.ClientAuth;
import io.rsocket.Payload;
import io.rsocket.frame.SetupFrameCodec;
import io.rsocket.util.DefaultPayload;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import io.rpcnet.Relay;
import io.rpcnet.RpcStatus;
import io.rpcnet.TestCertificates;
import io.rpcnet.internal.connection.control.Attachment;
import io.rpcnet.internal.frame.FrameLimits;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.tls.TestTls;
import io.rpcnet.internal.tls.TlsContext;
import io.rpcnet.internal.wire.CallMetadata;
import io.rpcnet.internal.wire.RemoteFailure;
import io.rpcnet.internal.wire.WireErrors;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the load of a correct client triggers no guard that closes a connection, and
 * that a frozen server is still noticed.
 */
class HonestLoadTests {

	private static final int KB = 1024;

	private static final int MAX_PAYLOAD = 1024 * KB;

	/** The lowest limits that the properties allow for frames and metadata. */
	private static final FrameLimits LIMITS = new FrameLimits(FrameLimits.FRAGMENT_SIZE, MAX_PAYLOAD, KB, 10_000,
			FrameLimits.SERVER);

	/** Shorter than each slow transfer. */
	private static final Duration LIFETIME = Duration.ofSeconds(2);

	/** Without receipts, an upload counts as progress for five seconds. */
	private static final Duration DETECTED = Duration.ofSeconds(4);

	private final EventLoops loops = new EventLoops("test-client", 1);

	private final TestListener listener = TestListener.of(LIMITS);

	private final Relay link = new Relay();

	private final AtomicBoolean unresponsive = new AtomicBoolean();

	HonestLoadTests() throws IOException {
		this.link.leadTo(this.listener.port());
	}

	@AfterEach
	void close() throws IOException {
		this.link.close();
		this.listener.close();
		this.loops.close();
	}

	@Test
	void frozenServerIsNoticedSoonAfterALargeRequest() {
		ClientConnection client = connect(SOON);
		this.link.freeze();
		client.requestResponse(text(200 * KB)).onErrorComplete().subscribe();
		Awaitility.await().atMost(DETECTED).untilTrue(this.unresponsive);
	}

	@Test
	void callsOfAConnectionThatIsClosedForSilenceNameTheProperty() {
		ClientConnection client = connect(Duration.ofSeconds(1));
		this.link.freeze();
		Flux<Throwable> failures = Flux.merge(failure(client.requestResponse(text(1)).flux()),
				failure(client.requestResponse(text(200 * KB)).flux()), failure(client.requestStream(text(1))));
		assertThat(failures.collectList().block(SOON)).hasSize(3).allSatisfy((failure) -> {
			assertThat(WireErrors.decode(failure, "id", false).status()).isEqualTo(RpcStatus.ABORTED);
			assertThat(WireErrors.decode(failure, "id", false))
				.hasMessageContaining("'rpcnet.client.keepalive-max-lifetime'");
			assertThat(WireErrors.forward(failure, "id")).hasMessageContaining("keepalive-max-lifetime");
		});
	}

	@Test
	void otherLossDoesNotNameTheProperty() {
		ClientConnection client = connect(SOON);
		CompletableFuture<Throwable> failure = failure(client.requestStream(text(1))).toFuture();
		this.link.cut();
		assertThat(WireErrors.decode(failure.join(), "id", false)).hasMessageEndingWith("may have been executed.");
	}

	@ParameterizedTest
	@Tag("slow")
	@ValueSource(ints = { KB, 100 * KB, 400 * KB })
	void slowUploadIsNoSilence(int size) throws IOException {
		ClientConnection client = connect(LIFETIME);
		this.link.setBandwidth(64 * KB);
		Flux.range(0, 400 * KB / size).subscribe((i) -> client.fireAndForget(text(size)).subscribe());
		Awaitility.await().atMost(SOON).until(() -> client.isDisposed() || uploaded() == 400 * KB);
		assertOpen(client);
		assertThat(this.unresponsive).isFalse();
	}

	@Test
	void slowDownloadIsNoSilence() throws IOException {
		ClientConnection client = connect(LIFETIME);
		this.link.setBandwidth(128 * KB);
		Flux<Payload> responses = Flux.range(0, 4)
			.flatMap((i) -> client.requestResponse(DefaultPayload.create("#" + 100 * KB)));
		assertThat(responses.count().block(SOON)).isEqualTo(4);
		assertOpen(client);
		assertThat(this.unresponsive).isFalse();
	}

	@Test
	@Tag("slow")
	void serverThatPausesReadingKeepsAClientThatReads() throws IOException {
		// The operating system takes over a megabyte at a time, so progress shows seldom
		ClientConnection client = connect(LIFETIME.multipliedBy(2));
		this.link.setBandwidth(8 * 1024 * KB);
		// The backlog grows for longer than the lifetime, and takes as long to shrink
		Flux<Payload> responses = Flux.range(0, 1000)
			.flatMap((i) -> client.requestResponse(DefaultPayload.create(7 * i + " ms #" + 100 * KB)), 1000);
		assertThat(responses.count().block(SOON)).isEqualTo(1000);
		assertOpen(client);
	}

	@Test
	void payloadsAroundTheLongestFrameFit() {
		ClientConnection client = connect(SOON);
		Flux<Payload> responses = Flux.range(FrameLimits.FRAGMENT_SIZE - 40, 50)
			.concatMap((size) -> Flux.concat(client.requestResponse(text(size)),
					client.requestResponse(DefaultPayload.create("x".repeat(size - KB), "m".repeat(KB))),
					client.requestChannel(Flux.just(text(size), text(size)))));
		assertThat(responses.count().block(SOON)).isEqualTo(200);
		assertOpen(client);
	}

	@Test
	void lateFramesOfCancelledCallsAreNotUnexpected() {
		ClientConnection client = connect(SOON);
		this.link.setRoundTrip(Duration.ofMillis(10));
		Flux.range(0, 1500)
			.flatMap((i) -> Flux
				.merge(client.requestStream(text(1)).take(1, false), client.requestStream(text(1)).limitRate(2).take(3),
						client.requestChannel(Flux.range(0, 10).map((item) -> text(1))).take(1, false),
						Mono.fromRunnable(() -> client.requestResponse(text(1)).subscribe().dispose()))
				.subscribeOn(Schedulers.parallel()))
			.blockLast(SOON);
		assertOpen(client);
	}

	@Test
	@Tag("slow")
	void restOfRejectedPayloadsIsTolerated() {
		ClientConnection client = connect(SOON);
		client.fireAndForget(text(70 * MAX_PAYLOAD)).block(SOON);
		Throwable failure = failure(client.requestResponse(text(70 * MAX_PAYLOAD)).flux()).block(SOON);
		assertThat(RemoteFailure.of(failure).hasStatus(RpcStatus.RESOURCE_EXHAUSTED)).isTrue();
		// Its fragments take turns with the rest of the one-way call
		Flux.range(0, 70).concatMap((i) -> client.requestResponse(text(MAX_PAYLOAD))).blockLast(SOON);
		assertOpen(client);
	}

	@Test
	@Tag("slow")
	void distantClientsConnectAtOnceAndOutlastTheTimeoutsOfOpening() {
		TlsContext tls = TestTls.contexts(new TestCertificates().bundles("node"), "node", false)
			.get("The test", "test.ssl", null, ClientAuth.REQUIRE);
		RpcConnectionFactory factory = TestConnections.factory(() -> this.loops, () -> tls, "application/cbor", SOON,
				SOON, MAX_PAYLOAD);
		try (TestListener encrypted = new TestListener(tls)) {
			this.link.leadTo(encrypted.port());
			factory.connect(encrypted.address()).block(SOON);
			this.link.setRoundTrip(Duration.ofMillis(500));
			// Without a retry. Each client then calls for longer than any of the timeouts
			Flux<Payload> responses = Flux.range(0, 30)
				.flatMap((i) -> factory.connect("127.0.0.1:" + this.link.port()))
				.flatMap((client) -> Flux.range(0, 14).concatMap((i) -> client.requestResponse(text(KB))));
			assertThat(responses.count().block(SOON)).isEqualTo(30 * 14);
			assertThat(encrypted.closed()).isZero();
		}
	}

	@Test
	void longestSetupOfAnAttachedWorkerIsRecognizedInPieces() {
		Set<String> directors = Stream.generate(() -> UUID.randomUUID().toString())
			.limit(256)
			.collect(Collectors.toSet());
		// The longest description, while each director is listed twice
		Attachment request = new Attachment(new byte[16 * KB], directors, directors);
		ByteBuf setup = SetupFrameCodec.encode(ByteBufAllocator.DEFAULT, false, 1000, 1000,
				CallMetadata.COMPOSITE_MIME_TYPE, "application/cbor",
				DefaultPayload.create(Unpooled.EMPTY_BUFFER, request.encode()));
		ByteBuf frame = Unpooled.buffer().writeMedium(setup.readableBytes()).writeBytes(setup);
		setup.release();
		List<Attachment> read = new ArrayList<>();
		EmbeddedChannel channel = new EmbeddedChannel(
				new FirstFrame((context, first) -> read.add(Attachment.read(first))));
		while (frame.isReadable()) {
			channel.writeInbound(frame.readRetainedSlice(Math.min(KB, frame.readableBytes())));
		}
		assertThat(read).singleElement().extracting(Attachment::replacing).isEqualTo(directors);
		assertThat(channel.finishAndReleaseAll()).isFalse();
	}

	private ClientConnection connect(Duration lifetime) {
		ClientConnection client = TestConnections
			.factory(() -> this.loops, () -> null, "application/cbor", Duration.ofMillis(250), lifetime, MAX_PAYLOAD)
			.connect("127.0.0.1:" + this.link.port())
			.block(SOON);
		client.watchResponsiveness((doubtful, silent) -> {
			this.unresponsive.compareAndSet(false, silent);
			return true;
		});
		return client;
	}

	private int uploaded() {
		return this.listener.seen().stream().mapToInt(String::length).sum();
	}

	private static Mono<Throwable> failure(Flux<Payload> call) {
		return call.then(Mono.<Throwable>empty()).onErrorResume(Mono::just);
	}

	private static Payload text(int size) {
		return DefaultPayload.create("x".repeat(size));
	}

	private void assertOpen(ClientConnection client) {
		assertThat(client.requestResponse(text(1)).map(Payload::getDataUtf8).block(SOON)).isEqualTo("x");
		assertThat(this.listener.closed()).isZero();
	}

}
