package io.rpcnet.internal.client.result;

import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

import org.jspecify.annotations.NullUnmarked;
import org.jspecify.annotations.Nullable;

import io.rpcnet.CallerDoubt;
import io.rpcnet.internal.context.CallerScope;

/**
 * Decides with which thread-locals a stage of a {@link ContextualFuture} runs. A stage of
 * the application gets those of its caller. The stage of an adapter gets none, because a
 * cached {@code Mono}, for example, passes the result on to other callers.
 *
 * @param attached has the caller who has attached the stage
 * @param lost what the code behind an adapter lacks, or null for nothing
 * @param complete whether the future is complete, so that the stage runs at once
 */
@NullUnmarked
record StageScope(CallerScope attached, @Nullable CallerDoubt lost, boolean complete) {

	/** The libraries that pass a result on to subscribers with contexts of their own. */
	private static final List<String> ADAPTERS = List.of("reactor.core.", "kotlinx.coroutines.", "io.reactivex.",
			"io.smallrye.mutiny.");

	<A, B, R> BiFunction<A, B, R> biFunction(BiFunction<A, B, R> stage) {
		boolean adapter = isAdapter(stage);
		return (first, second) -> get(adapter, () -> stage.apply(first, second));
	}

	<A, R> Function<A, R> function(Function<A, R> stage) {
		Objects.requireNonNull(stage);
		return (value) -> get(false, () -> stage.apply(value));
	}

	<A, B> BiConsumer<A, B> biConsumer(BiConsumer<A, B> stage) {
		boolean adapter = isAdapter(stage);
		return (first, second) -> run(adapter, () -> stage.accept(first, second));
	}

	<A> Consumer<A> consumer(Consumer<A> stage) {
		Objects.requireNonNull(stage);
		return (value) -> run(false, () -> stage.accept(value));
	}

	Runnable runnable(Runnable stage) {
		Objects.requireNonNull(stage);
		return () -> run(false, stage);
	}

	private void run(boolean adapter, Runnable stage) {
		get(adapter, () -> {
			stage.run();
			return null;
		});
	}

	private <R> R get(boolean adapter, CallerScope.Code<R, RuntimeException> stage) {
		if (!adapter) {
			return this.attached.call(stage);
		}
		return this.complete ? stage.call() : CallerScope.callAsNobody(this.lost, stage);
	}

	private static boolean isAdapter(Object stage) {
		return ADAPTERS.stream().anyMatch(stage.getClass().getName()::startsWith);
	}

}
