package io.rpcnet.endings;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import io.netty.buffer.ByteBuf;
import org.springframework.scheduling.annotation.Async;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;

import io.rpcnet.RpcContract;
import io.rpcnet.RpcNonBlocking;
import io.rpcnet.RpcService;

/**
 * A handler in each style that Java has. Each takes the id of a {@link Run}.
 */
@RpcContract(name = "endings.Handlers")
interface Handlers {

	ByteBuf blocking(String id);

	CompletableFuture<ByteBuf> nonBlocking(String id);

	CompletableFuture<ByteBuf> future(String id);

	CompletableFuture<ByteBuf> async(String id);

	Mono<ByteBuf> mono(String id);

	Flux<ByteBuf> flux(String id);

	Flux<ByteBuf> sink(String id);

	Flux<ByteBuf> channel(Flux<String> ids);

	CompletableFuture<ByteBuf> upload(Flux<String> ids);

	/**
	 * The implementation. Each reactive handler takes its last step on another kind of
	 * thread.
	 */
	@RpcService
	class Service implements Handlers {

		@Override
		public ByteBuf blocking(String id) {
			// Like a computation, it does not notice an interrupt
			return Run.start(id).join().get();
		}

		@Override
		@RpcNonBlocking
		public CompletableFuture<ByteBuf> nonBlocking(String id) {
			return future(id);
		}

		@Override
		public CompletableFuture<ByteBuf> future(String id) {
			return Run.start(id).thenApplyAsync(Supplier::get);
		}

		@Async
		@Override
		public CompletableFuture<ByteBuf> async(String id) {
			return CompletableFuture.completedFuture(blocking(id));
		}

		@Override
		public Mono<ByteBuf> mono(String id) {
			return Mono.fromFuture(Run.start(id)).map(Supplier::get);
		}

		@Override
		public Flux<ByteBuf> flux(String id) {
			CompletableFuture<Supplier<ByteBuf>> lastStep = Run.start(id);
			return Mono.fromCallable(() -> lastStep.get().get()).subscribeOn(Schedulers.boundedElastic()).flux();
		}

		@Override
		public Flux<ByteBuf> sink(String id) {
			Sinks.Many<Supplier<ByteBuf>> steps = Sinks.many().unicast().onBackpressureBuffer();
			Run.start(id).thenAcceptAsync(steps::tryEmitNext);
			return steps.asFlux().hide().map(Supplier::get).take(1);
		}

		@Override
		public Flux<ByteBuf> channel(Flux<String> ids) {
			return ids.concatMap((id) -> Mono.fromFuture(Run.start(id)))
				.publishOn(Schedulers.parallel())
				.map(Supplier::get);
		}

		@Override
		public CompletableFuture<ByteBuf> upload(Flux<String> ids) {
			return future(ids.blockLast());
		}

	}

	/**
	 * The contract of the coroutine, as a caller in Java declares it.
	 */
	@RpcContract(name = "endings.Coroutines")
	interface Coroutines {

		Mono<byte[]> coroutine(String id);

	}

}
