package io.rpcnet.internal.client;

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

import io.rpcnet.CallLabels;
import io.rpcnet.RpcContext;
import io.rpcnet.internal.call.CallSpan;
import io.rpcnet.internal.call.CallTracer;

/**
 * The context in which a stage of a {@link ContextualFuture} was attached. It replaces
 * that of the thread which runs the stage, which may belong to another caller.
 *
 * @param threadLocals all values that Micrometer's context propagation supports
 * @param trace a trace without an observation, or null
 */
@NullUnmarked
record StageContext(ContextSnapshot threadLocals, @Nullable CallSpan trace) {

	private static final ContextSnapshotFactory snapshots = ContextSnapshotFactory.builder().clearMissing(true).build();

	static StageContext capture(@Nullable CallTracer tracer) {
		return new StageContext(snapshots.captureAll(), (tracer != null) ? tracer.unobserved() : null);
	}

	<A, B, R> BiFunction<A, B, R> biFunction(BiFunction<A, B, R> stage) {
		Objects.requireNonNull(stage);
		return (first, second) -> get(() -> stage.apply(first, second));
	}

	<A, R> Function<A, R> function(Function<A, R> stage) {
		Objects.requireNonNull(stage);
		return (value) -> get(() -> stage.apply(value));
	}

	<A, B> BiConsumer<A, B> biConsumer(BiConsumer<A, B> stage) {
		Objects.requireNonNull(stage);
		return (first, second) -> run(() -> stage.accept(first, second));
	}

	<A> Consumer<A> consumer(Consumer<A> stage) {
		Objects.requireNonNull(stage);
		return (value) -> run(() -> stage.accept(value));
	}

	Runnable runnable(Runnable stage) {
		Objects.requireNonNull(stage);
		return () -> run(stage);
	}

	private void run(Runnable stage) {
		get(() -> {
			stage.run();
			return null;
		});
	}

	@SuppressWarnings("try")
	private <R> R get(Supplier<R> stage) {
		try (RpcContext.Scope mdc = CallLabels.saveMdc();
				ContextSnapshot.Scope scope = this.threadLocals.setThreadLocals();
				RpcContext.Scope traced = (this.trace != null) ? this.trace.makeCurrent() : null) {
			return stage.get();
		}
	}

}
