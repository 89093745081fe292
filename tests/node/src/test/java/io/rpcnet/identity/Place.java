package io.rpcnet.identity;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

import org.springframework.core.task.support.ContextPropagatingTaskDecorator;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;

import io.rpcnet.RpcContext;

/**
 * Where Ada's code makes a call: the rows of {@link CallerTableTests}.
 */
enum Place {

	DIRECT((scene) -> scene.call().get()),

	SUBSCRIBED((scene) -> Mono.fromFuture(scene.start())),

	CONTEXT_CAPTURE((scene) -> Mono.fromFuture(scene.call().get().contextCapture().toFuture())),

	INTERCEPTOR((scene) -> TableApplication.host(scene.call()).intercepted()),

	FALLBACK((scene) -> TableApplication.host(scene.call()).failing()),

	ADVICE((scene) -> scene.advised().get()),

	COMPLETE_FUTURE((scene) -> await(CompletableFuture.completedFuture("").thenCompose((done) -> scene.start()))),

	CACHED_VALUE((scene) -> {
		Mono<String> cached = Mono.just("").cache();
		cached.subscribe();
		return cached.flatMap((value) -> scene.call().get());
	}),

	PROPAGATED_TASK((scene) -> await(
			CompletableFuture.supplyAsync(scene::start, Place::propagate).thenCompose(Function.identity()))),

	PLAIN_TASK((scene) -> await(CompletableFuture.supplyAsync(scene::start, (task) -> new Thread(task).start())
		.thenCompose(Function.identity()))),

	AFTER_TIMER((scene) -> Mono.delay(Duration.ZERO).flatMap((tick) -> scene.call().get())),

	CREATED_BEFORE_TIMER((scene) -> Mono.delay(Duration.ZERO).then(scene.call().get())),

	CLIENT_STAGE((scene) -> await(scene.response().thenCompose((done) -> scene.start()))),

	CLIENT_ASYNC_STAGE((scene) -> await(scene.response().thenComposeAsync((done) -> scene.start()))),

	CLIENT_ALL_OF((scene) -> await(CompletableFuture.allOf(scene.response()).thenCompose((done) -> scene.start()))),

	CLIENT_MONO((scene) -> scene.responseMono().flatMap((done) -> scene.call().get())),

	CLIENT_FROM_FUTURE((scene) -> Mono.fromFuture(scene.response()).flatMap((done) -> scene.call().get())),

	FUTURE((scene) -> await(scene.signal().thenCompose((done) -> scene.start()))),

	FUTURE_ASYNC((scene) -> await(scene.signal().thenComposeAsync((done) -> scene.start(), Place::propagate))),

	FUTURE_ADVICE((scene) -> await(scene.signal().thenCompose((done) -> scene.advised().get().toFuture()))),

	FUTURE_CLIENT_STAGE((scene) -> {
		CompletableFuture<String> response = TableApplication.completed;
		return await(scene.signal().thenCompose((done) -> response.thenCompose((ready) -> scene.start())));
	}),

	FUTURE_CAPTURE(
			(scene) -> await(scene.signal().thenCompose((done) -> scene.with(RpcContext.capture()).get().toFuture()))),

	FUTURE_ARGUMENT((scene) -> {
		Supplier<Mono<String>> named = scene.with(RpcContext.capture());
		return await(scene.signal().thenCompose((done) -> named.get().toFuture()));
	}),

	FUTURE_MAKE_CURRENT((scene) -> {
		RpcContext caller = (RpcContext.handled() != null) ? RpcContext.handled() : RpcContext.capture();
		return await(scene.signal().thenCompose((done) -> startAs(caller, scene)));
	}),

	FUTURE_PROPAGATED_TASK((scene) -> {
		CompletableFuture<CompletableFuture<String>> started = new CompletableFuture<>();
		Runnable task = () -> started.completeAsync(scene::start, Runnable::run);
		scene.signal().thenRun(new ContextPropagatingTaskDecorator().decorate(task));
		return await(started.thenCompose(Function.identity()));
	}),

	FUTURE_STARTS_TASK((scene) -> await(scene.signal()
		.thenCompose((done) -> CompletableFuture.supplyAsync(scene::start, Place::propagate))
		.thenCompose(Function.identity()))),

	FUTURE_SUBSCRIBE_ON((scene) -> await(scene.signal()
		.thenCompose((done) -> Mono.defer(scene.call())
			.subscribeOn(Schedulers.boundedElastic())
			.contextCapture()
			.toFuture()))),

	FUTURE_TASK_IN_SCOPE((scene) -> {
		RpcContext caller = (RpcContext.handled() != null) ? RpcContext.handled() : RpcContext.capture();
		return await(scene.signal()
			.thenCompose((done) -> CompletableFuture.supplyAsync(() -> startAs(caller, scene), Place::propagate))
			.thenCompose(Function.identity()));
	}),

	SINK((scene) -> {
		Sinks.One<String> sink = Sinks.one();
		scene.callbacks().add(() -> sink.tryEmitValue(""));
		return sink.asMono().flatMap((done) -> scene.call().get());
	}),

	CREATE((scene) -> scene.created().flatMap((done) -> scene.call().get())),

	CACHE((scene) -> scene.joined(scene.created().cache()).flatMap((done) -> scene.call().get())),

	CACHE_CONTEXT_CAPTURE(
			(scene) -> scene.joined(scene.created().cache()).flatMap((done) -> scene.call().get().contextCapture())),

	CACHE_PUBLISH_ON((scene) -> scene.joined(scene.created().cache())
		.publishOn(Schedulers.boundedElastic())
		.flatMap((done) -> scene.call().get())),

	SHARE((scene) -> scene.joined(scene.created().flux().share().next()).flatMap((done) -> scene.call().get())),

	CALLBACK_LIST((scene) -> {
		CompletableFuture<CompletableFuture<String>> started = new CompletableFuture<>();
		scene.callbacks().add(() -> started.completeAsync(scene::start, Runnable::run));
		return await(started.thenCompose(Function.identity()));
	});

	final Function<Scene, Mono<String>> code;

	Place(Function<Scene, Mono<String>> code) {
		this.code = code;
	}

	/** Return whether the code waits for a callback, which any thread may run. */
	boolean isTriggered() {
		return compareTo(FUTURE) >= 0;
	}

	private static Mono<String> await(CompletableFuture<String> result) {
		return Mono.fromFuture(result);
	}

	private static void propagate(Runnable task) {
		new Thread(new ContextPropagatingTaskDecorator().decorate(task)).start();
	}

	@SuppressWarnings("try")
	private static CompletableFuture<String> startAs(RpcContext caller, Scene scene) {
		try (RpcContext.Scope scope = caller.makeCurrent()) {
			return scene.start();
		}
	}

	/**
	 * One cell of the table.
	 *
	 * @param style makes the call with a context, or with none
	 * @param advised makes the call through advice that moves it to another thread
	 * @param thread runs a task on the thread that triggers the callbacks
	 * @param callbacks run after Ada's code has been subscribed to
	 */
	record Scene(Function<RpcContext, Mono<String>> style, Supplier<Mono<String>> advised, Executor thread,
			List<Runnable> callbacks) {

		Supplier<Mono<String>> call() {
			return with(null);
		}

		Supplier<Mono<String>> with(RpcContext context) {
			return () -> this.style.apply(context);
		}

		CompletableFuture<String> start() {
			return call().get().toFuture();
		}

		CompletableFuture<String> signal() {
			CompletableFuture<String> signal = new CompletableFuture<>();
			this.callbacks.add(() -> signal.complete(""));
			return signal;
		}

		Mono<String> created() {
			CompletableFuture<MonoSink<String>> subscribed = new CompletableFuture<>();
			this.callbacks.add(() -> subscribed.join().success(""));
			return Mono.create(subscribed::complete);
		}

		/** Let the triggering thread subscribe first. */
		Mono<String> joined(Mono<String> shared) {
			CompletableFuture<Void> first = CompletableFuture.runAsync(() -> shared.contextCapture().subscribe(),
					this.thread);
			// This thread may be an event loop, which must not park
			while (!first.isDone()) {
				Thread.onSpinWait();
			}
			return shared;
		}

		/** Make a call whose response arrives after the callbacks have been added. */
		CompletableFuture<String> response() {
			CompletableFuture<String> signal = signal();
			return TableApplication.host(() -> Mono.fromFuture(signal)).later();
		}

		Mono<String> responseMono() {
			return TableApplication.host(() -> Mono.just("")).now();
		}

	}

}
