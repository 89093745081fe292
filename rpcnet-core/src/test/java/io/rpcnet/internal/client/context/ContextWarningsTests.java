package io.rpcnet.internal.client.context;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Hooks;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;
import reactor.test.publisher.TestPublisher;
import reactor.util.context.Context;

import io.rpcnet.RpcContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ContextWarnings}.
 */
class ContextWarningsTests {

	@AfterEach
	void disablePropagation() {
		Hooks.disableAutomaticContextPropagation();
	}

	@Test
	void sinksAreFoundOnTheStack() {
		Sinks.One<Integer> one = Sinks.one();
		Sinks.Empty<Integer> empty = Sinks.empty();
		Sinks.Many<Integer> many = Sinks.many().multicast().directBestEffort();
		assertThat(isShared(one.asMono(), () -> one.tryEmitValue(1))).isTrue();
		assertThat(isShared(empty.asMono().thenReturn(1), empty::tryEmitEmpty)).isTrue();
		assertThat(isShared(many.asFlux(), () -> many.tryEmitNext(1))).isTrue();
	}

	@Test
	void onlyOperatorsThatShareAreFoundOnTheStack() {
		assertThat(isShared(Flux::cache)).isTrue();
		assertThat(isShared(Flux::share)).isTrue();
		assertThat(isShared((source) -> source.next().cache())).isTrue();
		assertThat(isShared((source) -> source.next().share())).isTrue();
		assertThat(isShared((source) -> source.publishOn(Schedulers.immediate()))).isFalse();
	}

	@Test
	void completionOfAFutureIsFoundOnTheStack() {
		assertThat(isShared((source) -> Mono.fromFuture(source.next().toFuture()))).isTrue();
	}

	@Test
	void whenReactorRestoresTheContextOfTheSubscriberThenResultIsNotShared() {
		Hooks.enableAutomaticContextPropagation();
		assertThat(isShared((source) -> source.cache().contextWrite(Context.of("user", "ada")))).isFalse();
	}

	@Test
	@SuppressWarnings("try")
	void onlyTheFirst200PublishersOfAMethodAreChecked() {
		Hooks.enableAutomaticContextPropagation();
		ContextWarnings warnings = new ContextWarnings();
		try (RpcContext.Scope scope = RpcContext.builder().build().makeCurrent()) {
			assertThat(IntStream.range(0, 201).filter((call) -> warnings.mayHideThread())).hasSize(200);
		}
	}

	private static Boolean isShared(Function<Flux<Integer>, Publisher<Integer>> operator) {
		TestPublisher<Integer> source = TestPublisher.create();
		return isShared(operator.apply(source.flux()), () -> source.emit(1));
	}

	private static Boolean isShared(Publisher<Integer> result, Runnable delivery) {
		AtomicReference<Boolean> shared = new AtomicReference<>();
		Flux.from(result).subscribe((item) -> shared.set(ContextWarnings.isSharedResultOnStack()));
		delivery.run();
		return shared.get();
	}

}
