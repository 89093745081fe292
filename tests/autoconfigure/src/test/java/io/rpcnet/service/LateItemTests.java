package io.rpcnet.service;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.client.RpcClientFactory;

import static io.rpcnet.Timeouts.SOON;
import static org.awaitility.Awaitility.await;

/**
 * Tests for an item that a handler is still producing when its stream ends.
 */
class LateItemTests {

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withGossip()
		.properties("rpcnet.client.wait-for-worker=60s", "rpcnet.client.timeout=60s");

	@Test
	void bufferThatIsEmittedAfterTheEndIsReleasedOnce() {
		ConfigurableApplicationContext node = this.nodes.start(Camera.class);
		Camera camera = node.getBean(Camera.class);
		node.getBean(RpcClientFactory.class).create(Frames.class).record().blockLast(SOON);
		camera.shutter.release();
		await().atMost(SOON).until(() -> camera.frame.refCnt() == 1);
	}

	@RpcContract(name = "studio.Frames")
	public interface Frames {

		Flux<ByteBuf> record();

	}

	@EnableAutoConfiguration
	@RpcService
	static class Camera implements Frames {

		private final ByteBuf frame = Unpooled.wrappedBuffer(new byte[1]).retain();

		private final CompletableFuture<Void> started = new CompletableFuture<>();

		private final Semaphore shutter = new Semaphore(0);

		// Ends the stream like a deadline, but without a race with the caller's timer
		@Bean
		RpcServerInterceptor ending() {
			return (call, chain) -> chain.proceed().takeUntilOther(Mono.fromFuture(this.started));
		}

		@Override
		public Flux<ByteBuf> record() {
			return Flux.range(0, 2).map((number) -> {
				this.started.complete(null);
				this.shutter.acquireUninterruptibly();
				return this.frame;
			}).subscribeOn(Schedulers.boundedElastic());
		}

	}

}
