package io.rpcnet.internal.client.context;

import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

import io.micrometer.context.ContextSnapshot;
import io.micrometer.context.ContextSnapshotFactory;
import org.jspecify.annotations.NullUnmarked;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.scheduler.Scheduler;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

import io.rpcnet.CallLabels;
import io.rpcnet.RpcContext;
import io.rpcnet.internal.call.CallSpan;
import io.rpcnet.internal.call.CallTracer;

/**
 * The context in which a stage of a {@link ContextualFuture} was attached, or in which a
 * fallback or a broadcast was subscribed to. It replaces that of the thread which runs
 * the stage, which may belong to another caller.
 *
 * @param threadLocals all values that Micrometer's context propagation supports
 * @param trace a trace without an observation, or null
 * @param handled the call that the thread was handling, or null
 */
@NullUnmarked
public record CallerScope(ContextSnapshot threadLocals, @Nullable CallSpan trace, @Nullable RpcContext handled) {

	private static final ContextSnapshotFactory snapshots = ContextSnapshotFactory.builder().clearMissing(true).build();

	/** The libraries that pass a result on to subscribers with contexts of their own. */
	private static final List<String> ADAPTERS = List.of("reactor.core.", "kotlinx.coroutines.", "io.reactivex.",
			"io.smallrye.mutiny.");

	private static final CallerScope NONE = new CallerScope(snapshots.captureFrom(Context.empty()), null, null);

	/** The context of the stage that the thread is running. */
	private static final ThreadLocal<CallerScope> running = new ThreadLocal<>();

	/**
	 * Hide the context of the running stage if that has completed another future or a
	 * sink, and a dependent of that one is running now. It may belong to another caller,
	 * who must not get this caller's token.
	 * @return the scope, to be closed on the same thread; null if none is needed
	 */
	public static ContextSnapshot.@Nullable Scope hideFromOtherCallers() {
		return (running.get() != null && ContextWarnings.isSharedResultOnStack()) ? NONE.threadLocals.setThreadLocals()
				: null;
	}

	/**
	 * Return the thread-locals from which a subscriber's call takes its token and values.
	 */
	public static CallerScope ofCall(@Nullable CallTracer tracer, ContextView reactor) {
		RpcContext handled = RpcContext.handled(reactor);
		return (handled == null || handled == RpcContext.handled()) ? capture(tracer)
				: new CallerScope(snapshots.captureFrom(reactor), null, handled);
	}

	static CallerScope capture(@Nullable CallTracer tracer) {
		return new CallerScope(snapshots.captureAll(), (tracer != null) ? tracer.unobserved() : null,
				RpcContext.handled());
	}

	<A, B, R> BiFunction<A, B, R> biFunction(BiFunction<A, B, R> stage) {
		CallerScope context = of(stage);
		return (first, second) -> context.get(() -> stage.apply(first, second));
	}

	<A, R> Function<A, R> function(Function<A, R> stage) {
		Objects.requireNonNull(stage);
		return (value) -> get(() -> stage.apply(value));
	}

	<A, B> BiConsumer<A, B> biConsumer(BiConsumer<A, B> stage) {
		CallerScope context = of(stage);
		return (first, second) -> context.run(() -> stage.accept(first, second));
	}

	<A> Consumer<A> consumer(Consumer<A> stage) {
		Objects.requireNonNull(stage);
		return (value) -> run(() -> stage.accept(value));
	}

	Runnable runnable(Runnable stage) {
		Objects.requireNonNull(stage);
		return () -> run(stage);
	}

	/**
	 * Create a publisher and subscribe to it in this context. Its results are emitted
	 * without the context, because they may be shared with other callers.
	 */
	public <T> Flux<T> defer(Supplier<Publisher<T>> results, Scheduler delivery) {
		return Flux.<T>from((subscriber) -> run(() -> results.get().subscribe(subscriber))).hide().publishOn(delivery);
	}

	// A cached Mono, for example, gives the result to the subscribers of other callers
	private CallerScope of(Object stage) {
		return ADAPTERS.stream().anyMatch(stage.getClass().getName()::startsWith) ? NONE : this;
	}

	private void run(Runnable stage) {
		get(() -> {
			stage.run();
			return null;
		});
	}

	@SuppressWarnings("try")
	private <R> R get(Supplier<R> stage) {
		CallerScope outer = running.get();
		running.set(this);
		RpcContext other = RpcContext.handled();
		try (RpcContext.Scope mdc = (other != null && other != this.handled) ? CallLabels.hideMdc()
				: CallLabels.saveMdc();
				ContextSnapshot.Scope scope = this.threadLocals.setThreadLocals();
				RpcContext.Scope traced = (this.trace != null) ? this.trace.makeCurrent() : null) {
			return stage.get();
		}
		finally {
			running.set(outer);
		}
	}

}
