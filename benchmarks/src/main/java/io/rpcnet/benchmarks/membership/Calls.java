package io.rpcnet.benchmarks.membership;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.client.RpcClientFactory;

/**
 * Ten calls a second from one member to others. They are not idempotent, so no retry
 * hides a failure.
 */
final class Calls {

	/** The calls of all members in this JVM. */
	static final AtomicInteger made = new AtomicInteger();

	static final AtomicInteger failed = new AtomicInteger();

	/** Whether the members in this JVM make no calls for now. */
	static volatile boolean paused;

	private final Sinks.One<Boolean> stop = Sinks.one();

	private final Mono<Void> ended;

	Calls(RpcClientFactory clients) {
		Ping ping = clients.create(Ping.class);
		this.ended = Flux.interval(Duration.ofMillis(100))
			.takeUntilOther(this.stop.asMono())
			.filter((tick) -> !paused)
			.flatMap((tick) -> ping.ping().doOnTerminate(made::incrementAndGet).onErrorResume(Calls::count),
					Integer.MAX_VALUE)
			.then()
			.cache();
		this.ended.subscribe();
	}

	private static Mono<String> count(Throwable failure) {
		failed.incrementAndGet();
		System.err.println("A call failed: " + failure);
		return Mono.empty();
	}

	/** Make no more calls, and wait for those in flight. */
	void stop() {
		this.stop.tryEmitValue(true);
		this.ended.block();
	}

	@RpcContract(name = "benchmarks.Ping")
	interface Ping {

		Mono<String> ping();

	}

	@EnableAutoConfiguration
	static class Caller {

	}

	@EnableAutoConfiguration
	static class Server {

		@Bean
		@RpcService
		Ping ping() {
			return () -> Mono.just("pong");
		}

	}

}
