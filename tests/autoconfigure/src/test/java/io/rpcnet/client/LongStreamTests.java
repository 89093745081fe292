package io.rpcnet.client;

import java.time.Duration;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcMethod;
import io.rpcnet.RpcService;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for streams that last longer than the default timeout.
 */
@Tag("slow")
class LongStreamTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(8);

	private static final Flux<Long> SLOW = Flux.range(0, 12)
		.map(Integer::longValue)
		.delayElements(TIMEOUT.dividedBy(10));

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withGossip()
		.properties("rpcnet.client.wait-for-worker=60s", "rpcnet.client.timeout=" + TIMEOUT);

	private static ConfigurableApplicationContext node;

	private static Streams streams;

	@BeforeAll
	static void start() {
		node = nodes.start(Shop.class);
		streams = node.getBean(RpcClientFactory.class).create(Streams.class);
	}

	@Test
	void onlyProgressAndTheDeclarationLiftTheGeneralTimeout() {
		assertThat(streams.hasDeadline().block()).isFalse();
		Flux<Mono<Long>> calls = Flux.just(streams.upload(SLOW), streams.quiet().next(),
				streams.upload(SLOW.take(2).concatWith(Mono.never())), streams.limited(SLOW),
				streams.upload(SLOW).contextWrite(Context.of(RpcContext.class, RpcContext.ofDeadlineAfter(TIMEOUT))));
		assertThat(calls
			.flatMapSequential((call) -> call.map(String::valueOf)
				.onErrorResume(RpcException.class, (ex) -> Mono.just(ex.status().name())))
			.collectList()
			.block()).containsExactly("12", "12", "DEADLINE_EXCEEDED", "DEADLINE_EXCEEDED", "DEADLINE_EXCEEDED");
	}

	@RpcContract(name = "shop.Streams")
	public interface Streams {

		Mono<Long> upload(Flux<Long> items);

		@RpcMethod(timeout = "8s")
		Mono<Long> limited(Flux<Long> items);

		@RpcMethod(timeout = "none")
		Flux<Long> quiet();

		@RpcMethod(timeout = "none")
		Mono<Boolean> hasDeadline();

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@RpcService
	static class Shop implements Streams {

		@Override
		public Mono<Long> upload(Flux<Long> items) {
			return items.count();
		}

		@Override
		public Mono<Long> limited(Flux<Long> items) {
			return items.count();
		}

		@Override
		public Flux<Long> quiet() {
			return SLOW.count().flux();
		}

		@Override
		public Mono<Boolean> hasDeadline() {
			return Mono.just(RpcContext.current().remaining() != null);
		}

	}

}
