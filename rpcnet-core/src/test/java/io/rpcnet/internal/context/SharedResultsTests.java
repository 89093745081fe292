package io.rpcnet.internal.context;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;

import com.google.common.util.concurrent.SettableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.reactivestreams.Publisher;
import org.springframework.core.task.support.ContextPropagatingTaskDecorator;
import org.springframework.security.concurrent.DelegatingSecurityContextRunnable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Hooks;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;
import reactor.pool.Pool;
import reactor.pool.PoolBuilder;
import reactor.pool.PooledRef;
import reactor.test.publisher.TestPublisher;
import reactor.test.subscriber.TestSubscriber;
import reactor.util.context.Context;
import reactor.util.retry.Retry;

import io.rpcnet.CallerSnapshot;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link SharedResults}. They fail if a library renames a frame that it looks
 * for. Those of the web stacks and of Kotlin are in {@code CallerTableTests},
 * {@code ExplicitRelayTests}, {@code TokenRelayTests} and {@code CoroutineCallerTests}.
 */
class SharedResultsTests {

	private final AtomicInteger found = new AtomicInteger(Integer.MIN_VALUE);

	private final Runnable search = () -> this.found.set(SharedResults.handOff());

	@AfterEach
	void disablePropagation() {
		Hooks.disableAutomaticContextPropagation();
	}

	@Test
	void sinksAreHandOffs() {
		Sinks.One<Integer> one = Sinks.one();
		Sinks.Empty<Integer> empty = Sinks.empty();
		assertThat(isShared(one.asMono(), () -> one.tryEmitValue(1))).isTrue();
		assertThat(isShared(empty.asMono().thenReturn(1), empty::tryEmitEmpty)).isTrue();
		for (Sinks.Many<Integer> many : List.<Sinks.Many<Integer>>of(Sinks.many().multicast().directBestEffort(),
				Sinks.many().multicast().onBackpressureBuffer(), Sinks.many().replay().all(),
				Sinks.many().unicast().onBackpressureBuffer(), Sinks.unsafe().many().unicast().onBackpressureError())) {
			assertThat(isShared(many.asFlux(), () -> many.tryEmitNext(1))).isTrue();
		}
	}

	@Test
	void sinksOfCreateAreHandOffs() {
		List<Runnable> signals = new ArrayList<>();
		assertThat(isShared(Mono.create((sink) -> signals.add(() -> sink.success(1))), () -> signals.get(0).run()))
			.isTrue();
		assertThat(isShared(Flux.create((sink) -> signals.add(() -> sink.next(1))), () -> signals.get(1).run()))
			.isTrue();
	}

	@Test
	void demandOfAnotherSubscriberOfAMulticastSinkIsAHandOff() {
		Sinks.Many<Integer> many = Sinks.many().multicast().onBackpressureBuffer();
		TestSubscriber<Integer> slow = TestSubscriber.builder().initialRequest(0).build();
		many.asFlux().subscribe(slow);
		many.tryEmitNext(1);
		assertThat(isShared(many.asFlux(), () -> slow.request(1))).isTrue();
	}

	@Test
	void onlyOperatorsThatShareAreHandOffs() {
		assertThat(isShared(Flux::cache)).isTrue();
		assertThat(isShared(Flux::share)).isTrue();
		assertThat(isShared((source) -> source.next().cache())).isTrue();
		assertThat(isShared((source) -> source.next().cacheInvalidateIf((value) -> false))).isTrue();
		assertThat(isShared((source) -> source.next().cacheInvalidateWhen((value) -> Mono.never()))).isTrue();
		assertThat(isShared((source) -> source.next().share())).isTrue();
		assertThat(isShared((source) -> source.publishOn(Schedulers.immediate()))).isFalse();
	}

	@Test
	void sinksOfOneSubscriptionAreNoHandOffs() {
		assertThat(isShared((source) -> source.window(2).flatMap(Function.identity()))).isFalse();
		assertThat(isShared(failingOnce().retryWhen(Retry.max(1)), () -> {
		})).isFalse();
		assertThat(isShared(failingOnce().onErrorComplete().repeatWhen((ends) -> ends.take(1)), () -> {
		})).isFalse();
	}

	@Test
	void valueThatWasCachedBeforeIsNoHandOff() {
		Mono<Integer> one = Mono.just(1).hide();
		for (Publisher<Integer> cached : List.of(one.cache(), one.share(), one.flux().cache())) {
			Flux.from(cached).blockLast();
			assertThat(isShared(cached, () -> {
			})).isFalse();
		}
	}

	@Test
	void stageIsAHandOffUnlessItRunsAtOnce() {
		CompletableFuture<Integer> future = new CompletableFuture<>();
		future.thenRun(this.search);
		assertThat(isShared(() -> future.complete(1))).isTrue();
		assertThat(isShared(() -> future.thenRun(this.search))).isFalse();
		assertThat(isShared(() -> future.thenRunAsync(this.search, Runnable::run))).isTrue();
		assertThat(isShared(() -> future.thenRunAsync(this.search, new ForkJoinPool(1)).join())).isTrue();
		assertThat(isShared(() -> CompletableFuture.runAsync(this.search).join())).isFalse();
	}

	@Test
	void listenerOfAGuavaFutureIsAHandOffUnlessItRunsAtOnce() {
		SettableFuture<Integer> future = SettableFuture.create();
		future.addListener(this.search, Runnable::run);
		assertThat(isShared(() -> future.set(1))).isTrue();
		assertThat(isShared(() -> future.addListener(this.search, Runnable::run))).isFalse();
	}

	@Test
	void resourceThatAPoolDeliversIsAHandOff() {
		Pool<Integer> pool = PoolBuilder.from(Mono.just(1)).sizeBetween(0, 1).buildPool();
		PooledRef<Integer> held = pool.acquire().block();
		assertThat(isShared(pool.acquire().map(PooledRef::poolable), () -> held.release().block())).isTrue();
	}

	@Test
	void forkJoinTaskThatRunsWhileAnotherWaitsIsAHandOff() {
		Runnable waiting = () -> {
			ForkJoinTask.adapt(this.search).fork();
			ForkJoinTask.helpQuiesce();
		};
		assertThat(isShared(() -> CompletableFuture.runAsync(waiting, new ForkJoinPool(1)).join())).isTrue();
	}

	@Test
	void taskThatPropagatesContextOwnsItsThreadUnlessItRunsInACallback() {
		this.search.run();
		assertThat(this.found).hasValue(SharedResults.UNOWNED);
		for (Runnable task : List.of(new ContextPropagatingTaskDecorator().decorate(this.search),
				new DelegatingSecurityContextRunnable(this.search))) {
			task.run();
			assertThat(this.found).hasValue(SharedResults.OWNED);
			assertThat(isShared(() -> inCallback(task))).isTrue();
		}
	}

	@Test
	void searchEndsAtAScopeUnlessTheCodeHasLeftIt() {
		CallerScope scope = new CallerScope(CallerSnapshot.ANONYMOUS, Context.empty(), null);
		Executor wayBack = CallerScope.wayBack(false);
		Consumer<Runnable> inScope = (code) -> inCallback(() -> scope.call(() -> {
			code.run();
			return null;
		}));
		assertThat(isShared(() -> inScope.accept(this.search))).isFalse();
		assertThat(isShared(() -> inScope.accept(() -> wayBack.execute(this.search)))).isTrue();
	}

	@Test
	void searchEndsWhereReactorRestoresAContext() {
		Hooks.enableAutomaticContextPropagation();
		assertThat(isShared((source) -> source.cache().contextWrite(Context.of("user", "ada")))).isFalse();
	}

	private static Mono<Integer> failingOnce() {
		AtomicBoolean failed = new AtomicBoolean();
		return Mono.defer(() -> failed.getAndSet(true) ? Mono.just(1) : Mono.error(new IllegalStateException()));
	}

	private static void inCallback(Runnable code) {
		CompletableFuture<Integer> future = new CompletableFuture<>();
		future.thenRun(code);
		future.complete(1);
	}

	private boolean isShared(Function<Flux<Integer>, Publisher<Integer>> operator) {
		TestPublisher<Integer> source = TestPublisher.create();
		return isShared(operator.apply(source.flux()), () -> source.emit(1));
	}

	private boolean isShared(Publisher<Integer> result, Runnable delivery) {
		return isShared(() -> {
			Flux.from(result).subscribe((item) -> this.search.run());
			delivery.run();
		});
	}

	private boolean isShared(Runnable code) {
		code.run();
		int handOff = this.found.getAndSet(Integer.MIN_VALUE);
		assertThat(handOff).as("has searched").isNotEqualTo(Integer.MIN_VALUE);
		return handOff > SharedResults.OWNED;
	}

}
