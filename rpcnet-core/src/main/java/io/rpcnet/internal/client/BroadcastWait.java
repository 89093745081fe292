package io.rpcnet.internal.client;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Operators;
import reactor.core.publisher.Signal;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

import io.rpcnet.InternalRpcContext;
import io.rpcnet.RpcCallLocal;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.cluster.Node;
import io.rpcnet.internal.call.CallLocalAccessor;
import io.rpcnet.internal.call.CallTracer;
import io.rpcnet.internal.thread.RpcScheduler;

/**
 * Waits for the nodes of a broadcast. The calls after a wait have the context of the
 * subscription, and may block if the subscribing thread may. Thread-safe.
 */
public final class BroadcastWait {

	private static final Logger logger = LoggerFactory.getLogger(BroadcastWait.class);

	private final @Nullable CallTracer tracer;

	/** Whether to warn that interceptors do not run on the subscribing thread. */
	private final AtomicBoolean warns;

	public BroadcastWait(@Nullable CallTracer tracer, boolean hasInterceptors) {
		this.tracer = tracer;
		this.warns = new AtomicBoolean(hasInterceptors);
	}

	/**
	 * Make calls as soon as their nodes are known.
	 * @param contract the name of the contract
	 * @param nodes emits the nodes, or fails
	 * @param calls makes the calls, on the subscribing thread if there was no wait
	 */
	public <R> Flux<R> call(String contract, Mono<List<Node>> nodes, Function<List<Node>, Flux<R>> calls) {
		return Flux.deferContextual((reactor) -> {
			CompletableFuture<@Nullable Signal<List<Node>>> pending = nodes.materialize().toFuture();
			if (pending.isDone()) {
				return Mono.justOrEmpty(pending.join()).<List<Node>>dematerialize().flatMapMany(calls);
			}
			StageContext context = StageContext.ofCall(this.tracer, reactor);
			Scheduler scheduler = Schedulers.isInNonBlockingThread() ? RpcScheduler.CALLS.get()
					: FutureThreads.scheduler();
			Flux<R> results = withDeadline(contract, Mono.fromFuture(pending).dematerialize(), reactor)
				.publishOn(scheduler)
				.doOnNext((found) -> warnOfInterceptors(contract))
				.flatMapMany((found) -> context.defer(() -> calls.apply(found), scheduler));
			RpcContext handled = context.handled();
			return (handled != null) ? withMdc(results.contextWrite(changedValues(handled)), handled) : results;
		});
	}

	// The method and its timeout are unknown until the function of the broadcast has run
	private static Mono<List<Node>> withDeadline(String contract, Mono<List<Node>> nodes, ContextView reactor) {
		boolean reactive = reactor.hasKey(RpcContext.class);
		RpcContext ambient = reactive ? RpcContext.from(reactor) : RpcContext.current();
		RpcContext handled = reactive ? RpcContext.handled(reactor) : RpcContext.handled();
		Duration limit = CallDeadline.earlier((ambient != null) ? ambient.remaining() : null,
				(handled != null) ? handled.remaining() : null);
		if (limit == null) {
			return nodes;
		}
		Mono<List<Node>> expired = Mono.error(() -> new RpcException(RpcStatus.DEADLINE_EXCEEDED,
				"No node for '%s' within %s, the deadline of the broadcast.".formatted(contract,
						CallDeadline.text(limit))));
		return nodes.timeout(limit, expired, RpcScheduler.TIMERS.get());
	}

	private void warnOfInterceptors(String contract) {
		if (this.warns.getAndSet(false)) {
			logger.warn("A broadcast to '{}' has waited for a node, so its client interceptors run on another thread. "
					+ "If they read a thread-local of the application, declare an RpcCallLocal bean or register a "
					+ "ThreadLocalAccessor for it", contract);
		}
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
