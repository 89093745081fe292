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
		Duration left = timeLeft();
		return (left != null) ? Deadlines.limit(results, left, this::timeLeft, this::failure) : results;
	}

	/** Return the time left, which interceptors may prolong, or null for any time. */
	private @Nullable Duration timeLeft() {
		Duration left = this.deadline.left(this.responded);
		// A call that was sent ends by itself, and its interceptors may have a fallback
		return (left != null && this.holder == null) ? left.plus(GRACE) : left;
	}

	private Throwable failure() {
		RpcClientInterceptor late = this.holder;
		return (late != null) ? ClientFailures.fail(this.call, ClientFailures.heldBy(this.call, late))
				: ClientFailures.deadlineExceeded(this.call, null);
	}

}
