package io.rpcnet.internal.client.result;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

import org.jspecify.annotations.NullUnmarked;
import org.jspecify.annotations.Nullable;
import reactor.util.context.Context;

import io.rpcnet.CallerDoubt;
import io.rpcnet.CallerSnapshot;
import io.rpcnet.RpcContext;
import io.rpcnet.internal.call.CallTracer;
import io.rpcnet.internal.context.CallerResolver;
import io.rpcnet.internal.context.CallerScope;
import io.rpcnet.internal.context.ThreadCaller;

/**
 * The future of a typed client. Each stage runs in the context that was current when the
 * stage was attached, and so does each stage of a dependent future. The context of the
 * call would be the wrong one for a future that several callers share.
 *
 * @param <T> the type of the result
 */
@NullUnmarked
public final class ContextualFuture<T> extends CompletableFuture<T> {

	private final Origin origin;

	private final @Nullable Future<?> call;

	/** What the last timed wait has used, until another stage is attached. */
	private volatile @Nullable CompletableFuture<Void> polled;

	private ContextualFuture(Origin origin, @Nullable Future<?> call) {
		this.origin = origin;
		this.call = call;
	}

	/**
	 * Adapt the future of a call or of its advice, and cancel it together with the
	 * result.
	 * @param caller the caller of the call, or null if no call needs one
	 */
	@SuppressWarnings("try")
	public static <T> CompletableFuture<T> of(CompletableFuture<T> call, CallerResolver callers,
			@Nullable CallerSnapshot caller, @Nullable CallTracer tracer, PendingCalls.Counter pending) {
		if (call instanceof ContextualFuture) {
			return call;
		}
		CallerDoubt lost = (caller != null) ? caller.doubt(CallerDoubt.Reason.LOST) : null;
		ContextualFuture<T> future = new ContextualFuture<>(new Origin(callers, lost, tracer, pending), call);
		call.whenComplete((value, failure) -> {
			// Dependents such as those of allOf() are no stages of this future
			try (RpcContext.Scope marked = ThreadCaller.complete(future.origin.lost())) {
				if (failure != null) {
					future.completeExceptionally(failure);
				}
				else {
					future.complete(value);
				}
			}
		});
		return future;
	}

	private StageScope context() {
		CallerSnapshot caller = this.origin.callers().resolve(null, Context.empty(), null, true);
		CallTracer tracer = this.origin.tracer();
		CallerDoubt lost = caller.doubt(CallerDoubt.Reason.LOST);
		return new StageScope(new CallerScope(caller, Context.empty(), (tracer != null) ? tracer.unobserved() : null),
				(lost != null) ? lost : this.origin.lost(), isDone());
	}

	/**
	 * Return what a thread waits for instead of this future. The JDK lets a waiting
	 * thread run the dependents of its future, which may belong to other callers.
	 */
	@SuppressWarnings("try")
	private CompletableFuture<Void> completion() {
		CompletableFuture<Void> completion = new CompletableFuture<>();
		// If this future completes meanwhile, attaching a stage also runs its dependents
		try (RpcContext.Scope hidden = CallerScope.hide(this.origin.lost())) {
			super.whenComplete((value, failure) -> completion.complete(null));
		}
		return completion;
	}

	@Override
	public T join() {
		if (!isDone()) {
			completion().join();
		}
		return super.join();
	}

	@Override
	public T get() throws InterruptedException, ExecutionException {
		if (!isDone()) {
			completion().get();
		}
		return super.get();
	}

	@Override
	public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
		if (!isDone()) {
			// A stage cannot be removed after a timeout, so polling reuses it
			CompletableFuture<Void> known = this.polled;
			CompletableFuture<Void> completion = (known != null) ? known : completion();
			this.polled = completion;
			completion.get(timeout, unit);
		}
		return super.get(timeout, unit);
	}

	@Override
	@SuppressWarnings("try")
	public boolean cancel(boolean interrupt) {
		boolean cancelled;
		try (RpcContext.Scope hidden = CallerScope.hide(this.origin.lost())) {
			cancelled = super.cancel(interrupt);
		}
		if (cancelled && this.call != null) {
			this.call.cancel(interrupt);
		}
		return cancelled;
	}

	@Override
	public Executor defaultExecutor() {
		return counting(super.defaultExecutor());
	}

	private Executor counting(Executor executor) {
		return this.origin.pending().counting(Objects.requireNonNull(executor));
	}

	// The JDK's minimal stage would lose the context. A copy also protects this future
	@Override
	public CompletionStage<T> minimalCompletionStage() {
		return copy();
	}

	@Override
	public <U> CompletableFuture<U> newIncompleteFuture() {
		// A newer stage runs first, and would delay the next waiting thread
		this.polled = null;
		return new ContextualFuture<>(this.origin, null);
	}

	@Override
	public <U> CompletableFuture<U> thenApply(Function<? super T, ? extends U> stage) {
		return super.thenApply(context().function(stage));
	}

	@Override
	public <U> CompletableFuture<U> thenApplyAsync(Function<? super T, ? extends U> stage) {
		return super.thenApplyAsync(context().function(stage));
	}

	@Override
	public <U> CompletableFuture<U> thenApplyAsync(Function<? super T, ? extends U> stage, Executor executor) {
		return super.thenApplyAsync(context().function(stage), counting(executor));
	}

	@Override
	public CompletableFuture<Void> thenAccept(Consumer<? super T> stage) {
		return super.thenAccept(context().consumer(stage));
	}

	@Override
	public CompletableFuture<Void> thenAcceptAsync(Consumer<? super T> stage) {
		return super.thenAcceptAsync(context().consumer(stage));
	}

	@Override
	public CompletableFuture<Void> thenAcceptAsync(Consumer<? super T> stage, Executor executor) {
		return super.thenAcceptAsync(context().consumer(stage), counting(executor));
	}

	@Override
	public CompletableFuture<Void> thenRun(Runnable stage) {
		return super.thenRun(context().runnable(stage));
	}

	@Override
	public CompletableFuture<Void> thenRunAsync(Runnable stage) {
		return super.thenRunAsync(context().runnable(stage));
	}

	@Override
	public CompletableFuture<Void> thenRunAsync(Runnable stage, Executor executor) {
		return super.thenRunAsync(context().runnable(stage), counting(executor));
	}

	@Override
	public <U, V> CompletableFuture<V> thenCombine(CompletionStage<? extends U> other,
			BiFunction<? super T, ? super U, ? extends V> stage) {
		return super.thenCombine(other, context().biFunction(stage));
	}

	@Override
	public <U, V> CompletableFuture<V> thenCombineAsync(CompletionStage<? extends U> other,
			BiFunction<? super T, ? super U, ? extends V> stage) {
		return super.thenCombineAsync(other, context().biFunction(stage));
	}

	@Override
	public <U, V> CompletableFuture<V> thenCombineAsync(CompletionStage<? extends U> other,
			BiFunction<? super T, ? super U, ? extends V> stage, Executor executor) {
		return super.thenCombineAsync(other, context().biFunction(stage), counting(executor));
	}

	@Override
	public <U> CompletableFuture<Void> thenAcceptBoth(CompletionStage<? extends U> other,
			BiConsumer<? super T, ? super U> stage) {
		return super.thenAcceptBoth(other, context().biConsumer(stage));
	}

	@Override
	public <U> CompletableFuture<Void> thenAcceptBothAsync(CompletionStage<? extends U> other,
			BiConsumer<? super T, ? super U> stage) {
		return super.thenAcceptBothAsync(other, context().biConsumer(stage));
	}

	@Override
	public <U> CompletableFuture<Void> thenAcceptBothAsync(CompletionStage<? extends U> other,
			BiConsumer<? super T, ? super U> stage, Executor executor) {
		return super.thenAcceptBothAsync(other, context().biConsumer(stage), counting(executor));
	}

	@Override
	public CompletableFuture<Void> runAfterBoth(CompletionStage<?> other, Runnable stage) {
		return super.runAfterBoth(other, context().runnable(stage));
	}

	@Override
	public CompletableFuture<Void> runAfterBothAsync(CompletionStage<?> other, Runnable stage) {
		return super.runAfterBothAsync(other, context().runnable(stage));
	}

	@Override
	public CompletableFuture<Void> runAfterBothAsync(CompletionStage<?> other, Runnable stage, Executor executor) {
		return super.runAfterBothAsync(other, context().runnable(stage), counting(executor));
	}

	@Override
	public <U> CompletableFuture<U> applyToEither(CompletionStage<? extends T> other, Function<? super T, U> stage) {
		return super.applyToEither(other, context().function(stage));
	}

	@Override
	public <U> CompletableFuture<U> applyToEitherAsync(CompletionStage<? extends T> other,
			Function<? super T, U> stage) {
		return super.applyToEitherAsync(other, context().function(stage));
	}

	@Override
	public <U> CompletableFuture<U> applyToEitherAsync(CompletionStage<? extends T> other, Function<? super T, U> stage,
			Executor executor) {
		return super.applyToEitherAsync(other, context().function(stage), counting(executor));
	}

	@Override
	public CompletableFuture<Void> acceptEither(CompletionStage<? extends T> other, Consumer<? super T> stage) {
		return super.acceptEither(other, context().consumer(stage));
	}

	@Override
	public CompletableFuture<Void> acceptEitherAsync(CompletionStage<? extends T> other, Consumer<? super T> stage) {
		return super.acceptEitherAsync(other, context().consumer(stage));
	}

	@Override
	public CompletableFuture<Void> acceptEitherAsync(CompletionStage<? extends T> other, Consumer<? super T> stage,
			Executor executor) {
		return super.acceptEitherAsync(other, context().consumer(stage), counting(executor));
	}

	@Override
	public CompletableFuture<Void> runAfterEither(CompletionStage<?> other, Runnable stage) {
		return super.runAfterEither(other, context().runnable(stage));
	}

	@Override
	public CompletableFuture<Void> runAfterEitherAsync(CompletionStage<?> other, Runnable stage) {
		return super.runAfterEitherAsync(other, context().runnable(stage));
	}

	@Override
	public CompletableFuture<Void> runAfterEitherAsync(CompletionStage<?> other, Runnable stage, Executor executor) {
		return super.runAfterEitherAsync(other, context().runnable(stage), counting(executor));
	}

	@Override
	public <U> CompletableFuture<U> thenCompose(Function<? super T, ? extends CompletionStage<U>> stage) {
		return super.thenCompose(context().function(stage));
	}

	@Override
	public <U> CompletableFuture<U> thenComposeAsync(Function<? super T, ? extends CompletionStage<U>> stage) {
		return super.thenComposeAsync(context().function(stage));
	}

	@Override
	public <U> CompletableFuture<U> thenComposeAsync(Function<? super T, ? extends CompletionStage<U>> stage,
			Executor executor) {
		return super.thenComposeAsync(context().function(stage), counting(executor));
	}

	@Override
	public CompletableFuture<T> whenComplete(BiConsumer<? super T, ? super Throwable> stage) {
		return super.whenComplete(context().biConsumer(stage));
	}

	@Override
	public CompletableFuture<T> whenCompleteAsync(BiConsumer<? super T, ? super Throwable> stage) {
		return super.whenCompleteAsync(context().biConsumer(stage));
	}

	@Override
	public CompletableFuture<T> whenCompleteAsync(BiConsumer<? super T, ? super Throwable> stage, Executor executor) {
		return super.whenCompleteAsync(context().biConsumer(stage), counting(executor));
	}

	@Override
	public <U> CompletableFuture<U> handle(BiFunction<? super T, Throwable, ? extends U> stage) {
		return super.handle(context().biFunction(stage));
	}

	@Override
	public <U> CompletableFuture<U> handleAsync(BiFunction<? super T, Throwable, ? extends U> stage) {
		return super.handleAsync(context().biFunction(stage));
	}

	@Override
	public <U> CompletableFuture<U> handleAsync(BiFunction<? super T, Throwable, ? extends U> stage,
			Executor executor) {
		return super.handleAsync(context().biFunction(stage), counting(executor));
	}

	@Override
	public CompletableFuture<T> exceptionally(Function<Throwable, ? extends T> stage) {
		return super.exceptionally(context().function(stage));
	}

	@Override
	public CompletableFuture<T> exceptionallyAsync(Function<Throwable, ? extends T> stage) {
		return super.exceptionallyAsync(context().function(stage));
	}

	@Override
	public CompletableFuture<T> exceptionallyAsync(Function<Throwable, ? extends T> stage, Executor executor) {
		return super.exceptionallyAsync(context().function(stage), counting(executor));
	}

	@Override
	public CompletableFuture<T> exceptionallyCompose(Function<Throwable, ? extends CompletionStage<T>> stage) {
		return super.exceptionallyCompose(context().function(stage));
	}

	@Override
	public CompletableFuture<T> exceptionallyComposeAsync(Function<Throwable, ? extends CompletionStage<T>> stage) {
		return super.exceptionallyComposeAsync(context().function(stage));
	}

	@Override
	public CompletableFuture<T> exceptionallyComposeAsync(Function<Throwable, ? extends CompletionStage<T>> stage,
			Executor executor) {
		return super.exceptionallyComposeAsync(context().function(stage), counting(executor));
	}

	/**
	 * What a future and its dependents know of their call.
	 *
	 * @param callers resolves the callers of stages
	 * @param lost what code lacks that gets the result without a caller, or null
	 * @param tracer the tracer, or null
	 * @param pending counts the asynchronous stages, which a shutdown waits for
	 */
	private record Origin(CallerResolver callers, @Nullable CallerDoubt lost, @Nullable CallTracer tracer,
			PendingCalls.Counter pending) {

	}

}
