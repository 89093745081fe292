package io.rpcnet.endings;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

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

	String blocking(String id) throws Exception;

	CompletableFuture<String> nonBlocking(String id);

	CompletableFuture<String> future(String id);

	CompletableFuture<String> async(String id) throws Exception;

	Mono<String> mono(String id);

	Flux<String> flux(String id);

	Flux<String> sink(String id);

	Flux<String> channel(Flux<String> ids);

	CompletableFuture<String> upload(Flux<String> ids);

	/**
	 * The implementation. Each reactive handler takes its last step on another kind of
	 * thread.
	 */
	@RpcService
	class Service implements Handlers {

		@Override
		public String blocking(String id) throws Exception {
			return Run.start(id).get().get();
		}

		@Override
		@RpcNonBlocking
		public CompletableFuture<String> nonBlocking(String id) {
			return future(id);
		}

		@Override
		public CompletableFuture<String> future(String id) {
			return Run.start(id).thenApplyAsync(Supplier::get);
		}

		@Async
		@Override
		public CompletableFuture<String> async(String id) throws Exception {
			return CompletableFuture.completedFuture(blocking(id));
		}

		@Override
		public Mono<String> mono(String id) {
			return Mono.fromFuture(Run.start(id)).map(Supplier::get);
		}

		@Override
		public Flux<String> flux(String id) {
			CompletableFuture<Supplier<String>> lastStep = Run.start(id);
			return Mono.fromCallable(() -> lastStep.get().get()).subscribeOn(Schedulers.boundedElastic()).flux();
		}

		@Override
		public Flux<String> sink(String id) {
			Sinks.Many<Supplier<String>> steps = Sinks.many().unicast().onBackpressureBuffer();
			Run.start(id).thenAcceptAsync(steps::tryEmitNext);
			return steps.asFlux().hide().map(Supplier::get).take(1);
		}

		@Override
		public Flux<String> channel(Flux<String> ids) {
			return ids.concatMap((id) -> Mono.fromFuture(Run.start(id)))
				.publishOn(Schedulers.parallel())
				.map(Supplier::get);
		}

		@Override
		public CompletableFuture<String> upload(Flux<String> ids) {
			return future(ids.blockLast());
		}

	}

	/**
	 * The contract of the coroutine, as a caller in Java declares it.
	 */
	@RpcContract(name = "endings.Coroutines")
	interface Coroutines {

		Mono<String> coroutine(String id);

	}

}
