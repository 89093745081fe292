package io.rpcnet.internal.http;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.internal.memory.MemoryBudget;

/**
 * A node that offers a contract over HTTP, for a process with a small heap.
 */
@EnableAutoConfiguration
@Import(WebVictimApplication.UploadService.class)
public class WebVictimApplication {

	static final String READY = "VICTIM PORT ";

	static final String SEED = "VICTIM SEED 127.0.0.1:";

	/**
	 * Start the node.
	 * @param arguments the command line
	 */
	public static void main(String[] arguments) {
		ConfigurableApplicationContext node = SpringApplication.run(WebVictimApplication.class, arguments);
		System.out.println(SEED + node.getEnvironment().getProperty("local.rpcnet.cluster.port"));
		System.out.println(READY + node.getEnvironment().getProperty("local.server.port"));
	}

	@RpcService
	@RpcContract(name = "f.Upload")
	@ConditionalOnProperty(name = "rpcnet.node.role", havingValue = "peer", matchIfMissing = true)
	public static class UploadService {

		private final AtomicInteger calls = new AtomicInteger();

		private final AtomicInteger open = new AtomicInteger();

		private final Sinks.Many<String> releases = Sinks.many().multicast().directBestEffort();

		public int store(@Nullable Item item) {
			this.calls.incrementAndGet();
			return (item != null) ? item.name().length() : -1;
		}

		public String report() {
			return "x".repeat(8_000_000);
		}

		public Flux<String> pages() {
			return counted(Flux.just("x".repeat(500_000)).repeat());
		}

		public Flux<Long> ticks() {
			return counted(Flux.interval(Duration.ofMillis(10)).onBackpressureDrop());
		}

		public Mono<String> hold() {
			return counted(this.releases.asFlux()).next();
		}

		/** Let the calls of {@link #hold} return. */
		public int release() {
			int held = this.releases.currentSubscriberCount();
			this.releases.tryEmitNext("released");
			return held;
		}

		/** Return how many streams and calls of {@link #hold} are in flight. */
		public int open() {
			return this.open.get();
		}

		private <T> Flux<T> counted(Flux<T> items) {
			return items.doFirst(this.open::incrementAndGet).doFinally((signal) -> this.open.decrementAndGet());
		}

		/** Return how often {@link #store} has run. */
		public int calls() {
			return this.calls.get();
		}

		/** Return how many bytes of the memory for payloads can still be reserved. */
		public long freeMemory() {
			return MemoryBudget.OF_PROCESS.largestPayload() - MemoryBudget.OF_PROCESS.used();
		}

	}

	record Item(String name) {

	}

}
