package io.rpcnet.internal.client;

import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.client.RpcClientInterceptor;
import io.rpcnet.internal.call.Deadlines;
import io.rpcnet.internal.client.result.ScopedPublishers;
import io.rpcnet.internal.context.CallerScope;
import io.rpcnet.internal.thread.RpcScheduler;

/**
 * A call on its way through the interceptors. Its time runs from the beginning, so that a
 * caller does not wait for an interceptor that does nothing.
 */
final class InterceptedCall {

	/** The time that interceptors have to react to a call that was late. */
	private static final Duration GRACE = Duration.ofSeconds(1);

	private final ClientCall call;

	private final @Nullable CallerScope scope;

	private final List<RpcClientInterceptor> interceptors;

	private final Function<ClientCall, Flux<Object>> sender;

	/** The latest deadline that the call was given. */
	private volatile CallDeadline deadline;

	/** The interceptor that has to pass the call on, or null once it is sent. */
	private volatile @Nullable RpcClientInterceptor holder;

	private volatile boolean responded;

	/**
	 * Create a call that is not sent yet.
	 * @param call a call whose method has at least one interceptor
	 * @param scope the scope of the interceptors, or null to leave their threads
	 * unchanged
	 * @param sender sends the call that the last interceptor passes on
	 */
	InterceptedCall(ClientCall call, @Nullable CallerScope scope, Function<ClientCall, Flux<Object>> sender) {
		this.call = call;
		this.scope = scope;
		this.interceptors = call.clientMethod().interceptors();
		this.sender = sender;
		this.deadline = call.deadline();
		this.holder = this.interceptors.get(0);
	}

	Flux<Object> result() {
		Mono<Object> result = proceed().singleOrEmpty();
		EncodedArguments arguments = this.call.encodedArguments();
		if (arguments != null) {
			// An interceptor may respond itself, for example from a cache
			result = result.doOnSuccess((value) -> arguments.skipSnapshot());
		}
		return new InterceptedFlux(this.call, limited(result.flux()));
	}

	Flux<Object> results() {
		return new InterceptedFlux(this.call, limited(proceed().doOnNext((item) -> this.responded = true)));
	}

	private Flux<Object> proceed() {
		Flux<Object> results = Flux.defer(() -> pass(this.call, 0));
		return (this.scope != null) ? ScopedPublishers.around(this.scope, results) : results;
	}

	// An interceptor may proceed on another thread, as a retry does
	private Flux<Object> inScope(Thread previous, Supplier<Flux<Object>> step) {
		return (this.scope != null) ? ScopedPublishers.resume(this.scope, Flux.defer(step), previous)
				: Flux.defer(step);
	}

	private Flux<Object> pass(ClientCall passed, int index) {
		boolean last = index == this.interceptors.size();
		this.deadline = this.deadline.later(passed.deadline());
		this.holder = last ? null : this.interceptors.get(index);
		Thread thread = Thread.currentThread();
		return last ? this.sender.apply(passed) : this.interceptors.get(index)
			.intercept(passed, (context) -> inScope(thread, () -> pass(passed.with(context), index + 1)));
	}

	private Flux<Object> limited(Flux<Object> results) {
		return Deadlines.limit(results, Mono.defer(this::end), this::failure);
	}

	/** Complete when the time of the call is over, which interceptors may prolong. */
	private Mono<Long> end() {
		Duration left = this.deadline.left(this.responded);
		if (left == null) {
			return Mono.never();
		}
		// A call that was sent ends by itself, and its interceptors may have a fallback
		Duration longest = (this.holder == null) ? left.plus(GRACE) : left;
		return (longest.isNegative() || longest.isZero()) ? Mono.just(0L)
				: Mono.delay(longest, RpcScheduler.TIMERS.get()).then(Mono.defer(this::end));
	}

	private Throwable failure() {
		RpcClientInterceptor late = this.holder;
		return (late != null) ? ClientFailures.fail(this.call, ClientFailures.heldBy(this.call, late))
				: ClientFailures.deadlineExceeded(this.call, null);
	}

}
