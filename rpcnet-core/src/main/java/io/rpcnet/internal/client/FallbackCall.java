package io.rpcnet.internal.client;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.ReactiveAdapter;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

import io.rpcnet.CallerSnapshot;
import io.rpcnet.internal.call.Coroutines;
import io.rpcnet.internal.call.Publishers;
import io.rpcnet.internal.call.SpreadHandles;
import io.rpcnet.internal.client.result.FutureThreads;
import io.rpcnet.internal.client.result.PendingSubscriber;
import io.rpcnet.internal.client.result.ScopedPublishers;
import io.rpcnet.internal.context.CallerLookup;
import io.rpcnet.internal.context.CallerScope;
import io.rpcnet.internal.context.ReactorPropagation;
import io.rpcnet.internal.context.ThreadLocals;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.contract.ResultStyle;
import io.rpcnet.internal.thread.RpcScheduler;

/**
 * The fallback of one call.
 */
final class FallbackCall {

	private final ClientFallback fallback;

	private final ClientMethod method;

	private final @Nullable Object[] arguments;

	/**
	 * The number of streams and files that cannot be read again, which all subscriptions
	 * with these arguments share.
	 */
	private final AtomicInteger consumed;

	/** Has the caller. Null until the call has resolved it. */
	private volatile @Nullable CallerScope scope;

	/** Null if the call has no snapshot of its arguments. */
	private volatile @Nullable EncodedArguments encoded;

	private FallbackCall(ClientFallback fallback, ClientMethod method, @Nullable Object[] arguments,
			AtomicInteger consumed) {
		this.fallback = fallback;
		this.method = method;
		this.arguments = arguments;
		this.consumed = consumed;
	}

	/** Create the fallback of a blocking call on this thread. */
	static FallbackCall blocking(ClientFallback fallback, ClientMethod method, @Nullable Object[] arguments,
			CallerLookup lookup) {
		FallbackCall call = new FallbackCall(fallback, method, arguments, countConsumed(method, arguments));
		// The context that block() subscribes with
		call.scope(lookup.resolve(Context.empty()),
				ReactorPropagation.isAutomatic() ? ThreadLocals.captureRegistered() : Context.empty());
		return call;
	}

	/** Make a call with one result for each subscription. */
	static Mono<Object> single(ClientFallback fallback, ClientMethod method, @Nullable Object[] arguments,
			Function<FallbackCall, Mono<Object>> remote) {
		AtomicInteger consumed = countConsumed(method, arguments);
		return Mono.defer(() -> {
			FallbackCall call = new FallbackCall(fallback, method, arguments, consumed);
			return remote.apply(call).onErrorResume(call::appliesTo, (failure) -> call.respond(failure).next());
		});
	}

	/** Make a call with many results for each subscription. */
	static Flux<Object> many(ClientFallback fallback, ClientMethod method, @Nullable Object[] arguments,
			@Nullable CallerLookup lookup) {
		AtomicInteger consumed = countConsumed(method, arguments);
		return Flux.defer(() -> {
			FallbackCall call = new FallbackCall(fallback, method, arguments, consumed);
			AtomicBoolean emitted = new AtomicBoolean();
			return ClientMethodFlux.of(method, arguments, lookup, call)
				.doOnNext((item) -> emitted.setRelease(true))
				.onErrorResume((failure) -> !emitted.get() && call.appliesTo(failure), call::respond);
		});
	}

	/** Replace a stream argument by one that records its use. */
	private static AtomicInteger countConsumed(ClientMethod method, @Nullable Object[] arguments) {
		AtomicInteger consumed = new AtomicInteger();
		ContractMethod.Stream stream = method.contractMethod().stream();
		Object items = (stream != null) ? arguments[stream.position()] : null;
		if (stream != null && items != null) {
			arguments[stream.position()] = stream.adapter()
				.fromPublisher(Flux.from(Publishers.of(stream.adapter(), items)).doFirst(consumed::incrementAndGet));
		}
		return consumed;
	}

	/** Return the scope of the fallback and the interceptors. */
	CallerScope scope(CallerSnapshot caller, ContextView reactor) {
		CallerScope known = this.scope;
		if (known == null) {
			known = this.method.scope(caller, reactor);
			this.scope = known;
		}
		return known;
	}

	void setEncoded(@Nullable EncodedArguments encoded) {
		this.encoded = encoded;
	}

	private @Nullable Object[] arguments() {
		EncodedArguments snapshot = this.encoded;
		return (snapshot != null) ? snapshot.asSent() : this.arguments;
	}

	AtomicInteger consumed() {
		return this.consumed;
	}

	boolean appliesTo(Throwable failure) {
		return this.scope != null && ClientFallback.reason(failure) != null && this.consumed.get() == 0;
	}

	/** Invoke the fallback of a blocking method, and return its result. */
	@Nullable Object respondNow(Throwable failure) throws Throwable {
		return Objects.requireNonNull(this.scope).callHere(() -> invoke(failure));
	}

	private Flux<Object> respond(Throwable failure) {
		Scheduler delivery = (this.method.contractMethod().result().style() == ResultStyle.FUTURE)
				? FutureThreads.scheduler() : RpcScheduler.CALLS.get();
		Flux<Object> results = ScopedPublishers.defer(Objects.requireNonNull(this.scope), () -> results(failure),
				delivery);
		return this.method.contractMethod().result().many() ? results
				: PendingSubscriber.counting(results, this.method.pending());
	}

	private @Nullable Object invoke(Throwable failure) throws Throwable {
		return AopUtils.invokeJoinpointUsingReflection(this.fallback.create(this.method, failure),
				this.method.contractMethod().javaMethod(), arguments());
	}

	private Flux<Object> results(Throwable failure) {
		ContractMethod called = this.method.contractMethod();
		ReactiveAdapter adapter = called.result().adapter();
		try {
			Mono<Object> returned = (called.result().style() == ResultStyle.SUSPENDING)
					? Coroutines.call(SpreadHandles.of(called.javaMethod(), this.fallback.create(this.method, failure)),
							arguments().clone())
					: Mono.justOrEmpty(invoke(failure));
			return (adapter != null) ? returned.flatMapMany((value) -> Publishers.of(adapter, value)) : returned.flux();
		}
		catch (Throwable ex) {
			return Flux.error(ex);
		}
	}

}
