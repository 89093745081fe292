package io.rpcnet.internal.client;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Operators;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

import io.rpcnet.InternalRpcContext;
import io.rpcnet.RpcCallLocal;
import io.rpcnet.RpcContext;
import io.rpcnet.internal.call.CallLocalAccessor;
import io.rpcnet.internal.call.CallTracer;
import io.rpcnet.internal.thread.RpcScheduler;

/**
 * Makes calls that may have to wait for a value, such as the nodes of a broadcast. After
 * a wait, they have the thread-locals of the subscribing thread, and may block if that
 * thread may.
 */
public final class DeferredCalls {

	private DeferredCalls() {
	}

	/**
	 * Make calls as soon as a value is available.
	 * @param awaited emits the value, or fails
	 * @param calls makes the calls, on the subscribing thread if there was no wait
	 */
	public static <V, R> Flux<R> after(Mono<V> awaited, Function<V, Flux<R>> calls, @Nullable CallTracer tracer) {
		return Flux.deferContextual((reactor) -> {
			CompletableFuture<@Nullable Flux<R>> pending = awaited.map((value) -> Flux.defer(() -> calls.apply(value)))
				.onErrorResume((failure) -> Mono.just(Flux.error(failure)))
				.toFuture();
			if (pending.isDone()) {
				return Objects.requireNonNull(pending.join());
			}
			StageContext context = StageContext.ofCall(tracer, reactor);
			Scheduler scheduler = Schedulers.isInNonBlockingThread() ? RpcScheduler.CALLS.get()
					: FutureThreads.scheduler();
			Flux<R> results = Mono.fromFuture(pending)
				.publishOn(scheduler)
				.flatMapMany((next) -> context.defer(() -> next, scheduler));
			RpcContext handled = context.handled();
			return (handled != null) ? withMdc(results.contextWrite(changedValues(handled)), handled) : results;
		});
	}

	// Outside of its handler, a call would send the values that the handler has received
	private static ContextView changedValues(RpcContext handled) {
		Map<RpcCallLocal<?>, Object> values = CallLocalAccessor.ofThread();
		boolean changed = InternalRpcContext.isEntered(handled)
				&& !Objects.equals(values, CallLocalAccessor.of(InternalRpcContext.values(handled)));
		return changed ? Context.of(RpcCallLocal.class, (values != null) ? values : Map.of()) : Context.empty();
	}

	private static <R> Flux<R> withMdc(Flux<R> results, RpcContext handled) {
		return results.hide()
			.transform(Operators.<R, R>lift((source, actual) -> new LoggedSubscriber<>(actual, handled)));
	}

}
