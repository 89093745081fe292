package io.rpcnet.lifecycle;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.CompositeByteBuf;
import io.netty.buffer.Unpooled;
import io.rsocket.Payload;
import io.rsocket.RSocket;
import io.rsocket.RSocketErrorException;
import io.rsocket.core.RSocketConnector;
import io.rsocket.metadata.CompositeMetadata;
import io.rsocket.metadata.CompositeMetadataCodec;
import io.rsocket.metadata.TaggingMetadataCodec;
import io.rsocket.metadata.WellKnownMimeType;
import io.rsocket.transport.netty.client.TcpClientTransport;
import io.rsocket.util.DefaultPayload;
import io.rsocket.util.EmptyPayload;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.reactivestreams.Publisher;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.context.ConfigurableApplicationContext;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.rpcnet.NodesExtension;
import io.rpcnet.transport.RpcServer;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for draining with a plain rsocket-java client.
 */
@Tag("slow")
class ForeignClientDrainTests {

	private final Queue<byte[]> pushed = new ConcurrentLinkedQueue<>();

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withFixedMembership();

	private ConfigurableApplicationContext node;

	private RpcDrain drain;

	private RSocket client;

	@BeforeEach
	void start() {
		this.node = this.nodes.start(Work.WorkerApplication.class, "--test.name=one");
		this.drain = this.node.getBean(RpcDrain.class);
		this.client = connect(asking());
	}

	@AfterEach
	void stop() {
		this.client.dispose();
	}

	private static Payload asking() {
		CompositeByteBuf metadata = ByteBufAllocator.DEFAULT.compositeBuffer();
		CompositeMetadataCodec.encodeAndAddMetadata(metadata, ByteBufAllocator.DEFAULT, "message/x.rpcnet.draining.v0",
				Unpooled.EMPTY_BUFFER);
		return payload(metadata);
	}

	private RSocket connect(Payload setup) {
		return RSocketConnector.create()
			.setupPayload(setup)
			.metadataMimeType("message/x.rsocket.composite-metadata.v0")
			.dataMimeType("application/json")
			.acceptor((ignored, sender) -> Mono.just(new RSocket() {

				@Override
				public Mono<Void> metadataPush(Payload payload) {
					ForeignClientDrainTests.this.pushed.add(ByteBufUtil.getBytes(payload.sliceMetadata()));
					payload.release();
					return Mono.empty();
				}

			}))
			.connect(TcpClientTransport.create(this.node.getBean(RpcServer.class).address()))
			.block(SOON);
	}

	@Test
	void whoIsConnectedIsToldHowMuchTimeIsLeft() {
		this.drain.drain();
		Awaitility.await().atMost(SOON).until(() -> this.pushed.size() == 1);
		CompositeMetadata.Entry entry = new CompositeMetadata(Unpooled.wrappedBuffer(this.pushed.remove()), false)
			.iterator()
			.next();
		assertThat(entry.getMimeType()).isEqualTo("message/x.rpcnet.draining.v0");
		assertThat(entry.getContent().readableBytes()).isEqualTo(4);
		assertThat(entry.getContent().readUnsignedInt()).isBetween(10_000L, 21_000L);
	}

	@Test
	void whoConnectsMeanwhileIsToldAtOnce() {
		this.drain.drain();
		Awaitility.await().atMost(SOON).until(() -> this.pushed.size() == 1);
		RSocket late = connect(asking());
		Awaitility.await().atMost(SOON).until(() -> this.pushed.size() == 2);
		late.dispose();
		this.drain.resume();
		connect(asking()).dispose();
		answers();
		assertThat(this.pushed).hasSize(2);
	}

	@Test
	void whoConnectsAfterResumeIsNotToldWhileAReadinessListenerIsBusy() {
		CompletableFuture<Void> listener = new CompletableFuture<>();
		this.node.addApplicationListener((event) -> {
			if (event instanceof AvailabilityChangeEvent<?>) {
				listener.join();
			}
		});
		try {
			this.drain.drain();
			Awaitility.await().atMost(SOON).until(() -> this.pushed.size() == 1);
			this.drain.resume();
			this.client.dispose();
			this.client = connect(asking());
			answers();
			assertThat(this.pushed).hasSize(1);
		}
		finally {
			listener.complete(null);
		}
	}

	@Test
	void whoDoesNotAskIsNotTold() {
		RSocket other = connect(EmptyPayload.INSTANCE);
		drained();
		// Both clients have read the pushed frames before these responses
		assertRefused(this.client.requestResponse(request("drain.Work.name")));
		assertRefused(other.requestResponse(request("drain.Work.name")));
		assertThat(this.pushed).hasSize(1);
		other.dispose();
	}

	@Test
	void whenDrainedThenEveryInteractionIsRejectedAsNotExecuted() {
		drained();
		assertRefused(this.client.requestResponse(request("drain.Work.name")));
		assertRefused(this.client.requestStream(request("drain.Work.names")));
		assertRefused(this.client.requestChannel(Flux.just(request("drain.Work.echo"))));
		this.drain.resume();
		answers();
	}

	@Test
	void whenDrainedThenBuiltInServicesRespond() {
		drained();
		String ready = this.client.requestResponse(request("rpcnet.Health.ready"))
			.map((answer) -> answer.getDataUtf8())
			.block(SOON);
		assertThat(ready).contains("\"ready\":false");
	}

	private void drained() {
		this.drain.drain();
		Awaitility.await().atMost(SOON).until(() -> this.drain.state() == RpcDrain.State.DRAINED);
	}

	private void answers() {
		StepVerifier.create(this.client.requestResponse(request("drain.Work.name")).map(Payload::getDataUtf8))
			.expectNext("\"one\"")
			.expectComplete()
			.verify(SOON);
	}

	private static void assertRefused(Publisher<Payload> answer) {
		StepVerifier.create(answer).expectErrorSatisfies((ex) -> {
			assertThat(((RSocketErrorException) ex).errorCode()).isEqualTo(0x308);
			JsonNode error = JsonMapper.shared().readTree(ex.getMessage());
			assertThat(error.get("status").asString()).isEqualTo("UNAVAILABLE");
			assertThat(error.get("type").asString()).isEqualTo("rpcnet/unavailable");
			assertThat(error.get("retryable").asBoolean()).isTrue();
			assertThat(error.get("executed").asBoolean(true)).isFalse();
		}).verify(SOON);
	}

	private static Payload request(String route) {
		ByteBuf routing = TaggingMetadataCodec.createTaggingContent(ByteBufAllocator.DEFAULT, List.of(route));
		CompositeByteBuf metadata = ByteBufAllocator.DEFAULT.compositeBuffer();
		CompositeMetadataCodec.encodeAndAddMetadata(metadata, ByteBufAllocator.DEFAULT,
				WellKnownMimeType.MESSAGE_RSOCKET_ROUTING, routing);
		return payload(metadata);
	}

	private static Payload payload(ByteBuf metadata) {
		Payload payload = DefaultPayload.create(new byte[0], ByteBufUtil.getBytes(metadata));
		metadata.release();
		return payload;
	}

}
