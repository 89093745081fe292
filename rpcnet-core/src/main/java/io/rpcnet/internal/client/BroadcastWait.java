package io.rpcnet.internal.client;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

import io.netty.util.concurrent.FastThreadLocalThread;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Operators;
import reactor.core.publisher.Signal;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

import io.rpcnet.CallerSnapshot;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.client.RpcBroadcast;
import io.rpcnet.cluster.Node;
import io.rpcnet.internal.balancer.BroadcastNodes;
import io.rpcnet.internal.call.CallTracer;
import io.rpcnet.internal.call.Deadlines;
import io.rpcnet.internal.call.Publishers;
import io.rpcnet.internal.client.result.FutureThreads;
import io.rpcnet.internal.client.result.ResultSubscriber;
import io.rpcnet.internal.client.result.ScopedPublishers;
import io.rpcnet.internal.context.CallerLookup;
import io.rpcnet.internal.context.CallerResolver;
import io.rpcnet.internal.context.CallerScope;
import io.rpcnet.internal.context.ReactorPropagation;
import io.rpcnet.internal.thread.RpcScheduler;

/**
 * Waits for the nodes of a broadcast. Thread-safe.
 * <p>
 * Plain thread-locals cannot be copied, so only a wait on the subscribing thread keeps
 * them. {@link RpcBroadcast} states when that thread waits. Otherwise, the calls are made
 * on another thread with the propagated context of the subscription, and may block if the
 * subscribing thread may.
 */
public final class BroadcastWait {

	private static final Logger logger = LoggerFactory.getLogger(BroadcastWait.class);

	private static final Set<Class<?>> PUBLISHERS = Set.of(Mono.class, Flux.class);

	private final @Nullable CallTracer tracer;

	private final boolean hasInterceptors;

	/** Whether to warn that interceptors do not run on the subscribing thread. */
	private final AtomicBoolean warns;

	public BroadcastWait(@Nullable CallTracer tracer, boolean hasInterceptors) {
		this.tracer = tracer;
		this.hasInterceptors = hasInterceptors;
		this.warns = new AtomicBoolean(hasInterceptors);
	}

	/**
	 * Make calls as soon as their nodes are known.
	 * @param calls makes the calls
	 */
	public <R> Flux<R> call(BroadcastNodes nodes, CallerResolver callers, Function<List<Node>, Flux<R>> calls) {
		CallerLookup lookup = new CallerLookup(callers, null, true).forPublisher();
		// Reactor restores the thread-locals around a contextWrite, but not around hide()
		Flux<R> results = resolveAndCall(nodes, lookup, calls).hide();
		return Publishers.defer((subscriber) -> ReactorPropagation.isMissing(subscriber.currentContext())
				? results.contextWrite(Function.identity()) : results)
			.hide();
	}

	private <R> Flux<R> resolveAndCall(BroadcastNodes nodes, CallerLookup lookup, Function<List<Node>, Flux<R>> calls) {
		return Publishers.defer((subscriber) -> {
			Context reactor = subscriber.currentContext();
			CallerScope scope = new CallerScope(lookup.resolve(reactor), reactor,
					(this.tracer != null) ? this.tracer.unobserved() : null);
			Function<List<Node>, Flux<R>> here = (found) -> ScopedPublishers.around(scope,
					Flux.defer(() -> calls.apply(found)));
			List<Node> known = nodes.known();
			if (known != null) {
				// The subscriber gets its subscription outside of the scope
				return Mono.just(known).hide().flatMapMany(here);
			}
			BroadcastNodes.Search search = nodes.search();
			CompletableFuture<@Nullable Signal<List<Node>>> pending = withDeadline(nodes.contract(), search.nodes(),
					scope.caller(), reactor)
				.materialize()
				.toFuture();
			// The subscriber can cancel while its thread waits, as timeout() does
			return Mono.fromSupplier(() -> pending.isDone() || waitOnThisThread(pending, search.outage()))
				.doOnCancel(() -> pending.cancel(false))
				.filter((done) -> !pending.isCancelled())
				.flatMapMany(
						(done) -> done ? Mono.justOrEmpty(pending.join()).<List<Node>>dematerialize().flatMapMany(here)
								: callLater(nodes.contract(), Mono.fromFuture(pending).dematerialize(), calls, scope));
		});
	}

	/** Wait for as long as this thread may, and return whether the search has ended. */
	private boolean waitOnThisThread(CompletableFuture<?> pending, Mono<Void> outage) {
		// Reactor does not recognize the event loops of other libraries
		if (Schedulers.isInNonBlockingThread() || Thread.currentThread() instanceof FastThreadLocalThread) {
			return false;
		}
		boolean blocks = blocksWithoutTimeout();
		if (blocks && this.hasInterceptors) {
			await(pending, Mono.never());
		}
		else if (blocks || this.hasInterceptors) {
			// This thread may be the one that goes on to start the missing node
			await(pending, outage);
		}
		return pending.isDone();
	}

	// The timeout of block(Duration) would start only after the wait
	private static boolean blocksWithoutTimeout() {
		return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
			.walk((frames) -> frames
				.filter((frame) -> PUBLISHERS.contains(frame.getDeclaringClass())
						&& frame.getMethodName().startsWith("block"))
				.findFirst())
			.filter((block) -> block.getMethodType().parameterCount() == 0)
			.isPresent();
	}

	private static void await(CompletableFuture<?> pending, Mono<Void> limit) {
		CountDownLatch over = new CountDownLatch(1);
		pending.whenComplete((result, cancellation) -> over.countDown());
		Disposable limiting = limit.doOnTerminate(over::countDown).subscribe();
		try {
			over.await();
		}
		catch (InterruptedException ex) {
			// The subscriber decides what an interrupt means
			Thread.currentThread().interrupt();
		}
		finally {
			limiting.dispose();
		}
	}

	private <R> Flux<R> callLater(String contract, Mono<List<Node>> nodes, Function<List<Node>, Flux<R>> calls,
			CallerScope scope) {
		Scheduler scheduler = Schedulers.isInNonBlockingThread() ? RpcScheduler.CALLS.get() : FutureThreads.scheduler();
		return nodes.publishOn(scheduler)
			.doOnNext((found) -> warnOfInterceptors(contract))
			.flatMapMany((found) -> ScopedPublishers.defer(scope, () -> calls.apply(found), scheduler))
			.hide()
			.transform(Operators.<R, R>lift((source, actual) -> ResultSubscriber.of(actual, scope.caller(), true)));
	}

	// The method and its timeout are unknown until the function of the broadcast has run
	private static Mono<List<Node>> withDeadline(String contract, Mono<List<Node>> nodes, CallerSnapshot caller,
			ContextView reactor) {
		RpcContext options = CallerResolver.options(caller, reactor);
		Duration inherited = CallDeadline.inherited(caller, options);
		Duration limit = CallDeadline.earlier((options != null) ? options.remaining() : null,
				CallDeadline.earlier(CallDeadline.setByHandler(caller), inherited));
		if (limit == null) {
			return nodes;
		}
		Mono<List<Node>> expired = Mono.error(() -> new RpcException(RpcStatus.DEADLINE_EXCEEDED,
				"No node for '%s' within %s, the deadline of the broadcast.%s".formatted(contract,
						Deadlines.text(limit), (limit == inherited) ? CallDeadline.DETACH : "")));
		return nodes.or(Mono.delay(limit, RpcScheduler.TIMERS.get()).then(expired));
	}

	private void warnOfInterceptors(String contract) {
		if (this.warns.getAndSet(false)) {
			logger.warn("A broadcast to '{}' has waited for a node, so its client interceptors run on another thread. "
					+ "If they read a thread-local of the application, declare an RpcCallLocal bean or register a "
					+ "ThreadLocalAccessor for it, or subscribe with block() without an argument", contract);
		}
	}

}
