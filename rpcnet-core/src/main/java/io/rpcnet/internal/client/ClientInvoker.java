package io.rpcnet.internal.client;

import java.lang.reflect.Proxy;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

import io.rsocket.RSocketErrorException;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.springframework.core.ReactiveAdapter;
import reactor.core.Exceptions;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.util.context.Context;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.call.Coroutines;
import io.rpcnet.internal.cbor.Defaults;
import io.rpcnet.internal.client.result.ContextualFuture;
import io.rpcnet.internal.context.CallerLookup;
import io.rpcnet.internal.context.ReactorPropagation;
import io.rpcnet.internal.contract.Interaction;
import io.rpcnet.internal.contract.ResultStyle;

/**
 * Invokes a {@link ClientMethod}, and returns the result in the style of its Java method:
 * as a publisher, a future, a coroutine's result, or a plain value after blocking.
 */
public final class ClientInvoker {

	private ClientInvoker() {
	}

	/**
	 * Call a method.
	 * @param fallback the fallback of its contract, or null
	 * @return the return value of the Java method
	 * @throws Throwable the failure of a blocking call, which may be a declared checked
	 * exception
	 */
	public static @Nullable Object invoke(ClientMethod method, @Nullable Object[] arguments,
			@Nullable ClientFallback fallback) throws Throwable {
		ClientFallback applied = method.selector().hasChoice() ? fallback : null;
		boolean scoped = applied != null || (method.sendsCaller() && !method.interceptors().isEmpty());
		CallerLookup lookup = (scoped || method.callers().isTracking()) ? method.lookUp(arguments, scoped) : null;
		return call(method, arguments, lookup, applied);
	}

	private static @Nullable Object call(ClientMethod method, @Nullable Object[] arguments,
			@Nullable CallerLookup lookup, @Nullable ClientFallback fallback) throws Throwable {
		ReactiveAdapter adapter = method.contractMethod().result().adapter();
		if (adapter == null) {
			return (method.contractMethod().result().style() == ResultStyle.SUSPENDING)
					? suspend(method, arguments, lookup, fallback) : await(method, arguments, lookup, fallback);
		}
		if (method.contractMethod().result().many()) {
			Flux<Object> items = (fallback != null) ? FallbackCall.many(fallback, method, arguments, lookup)
					: ClientMethodFlux.of(method, arguments, lookup, null);
			return adapt(hasDeclaredErrors(method) ? items.onErrorMap(method.codec().errors()::decode) : items,
					adapter);
		}
		Mono<Object> result = single(method, arguments, lookup, fallback);
		if (method.contractMethod().result().style() != ResultStyle.FUTURE) {
			return adapt(result, adapter);
		}
		// Unlike block(), a future does not capture the thread-locals itself
		return ContextualFuture.of((ReactorPropagation.isAutomatic() ? result.contextCapture() : result).toFuture(),
				method.callers(), (lookup != null) ? lookup.resolve(Context.empty()) : null, method.tracer(),
				method.pending());
	}

	/**
	 * Convert a publisher to the method's return type. Automatic propagation would hide
	 * the thread's caller from a publisher that is not Reactor's own, so this adds an
	 * operator. {@link MethodSubscription} then sets the subscriber's values if it has
	 * any.
	 */
	private static Object adapt(Publisher<Object> result, ReactiveAdapter adapter) {
		if (!ReactorPropagation.isAutomatic()) {
			return adapter.fromPublisher(result);
		}
		return adapter
			.fromPublisher((result instanceof Mono<Object> single) ? single.hide() : ((Flux<Object>) result).hide());
	}

	// The response of a node to a broadcast holds an RpcException
	private static boolean hasDeclaredErrors(ClientMethod method) {
		return !method.codec().errors().all().isEmpty() && method.selector().hasChoice();
	}

	private static @Nullable Object suspend(ClientMethod method, @Nullable Object[] arguments,
			@Nullable CallerLookup lookup, @Nullable ClientFallback fallback) {
		Object continuation = arguments[arguments.length - 1];
		Mono<Object> result = single(method, arguments,
				(lookup != null) ? lookup.forInvocation(Coroutines.reactorContext(continuation)) : null, fallback);
		return (method.contractMethod().resultType() != null) ? Coroutines.await(result, continuation)
				: Coroutines.awaitCompletion(result, continuation);
	}

	private static Mono<Object> single(ClientMethod method, @Nullable Object[] arguments, @Nullable CallerLookup lookup,
			@Nullable ClientFallback fallback) {
		Mono<Object> result = (fallback != null)
				? FallbackCall.single(fallback, method, arguments, (call) -> remote(method, arguments, lookup, call))
				: remote(method, arguments, lookup, null);
		return hasDeclaredErrors(method) ? result.onErrorMap(method.codec().errors()::decode) : result;
	}

	private static Mono<Object> remote(ClientMethod method, @Nullable Object[] arguments, @Nullable CallerLookup lookup,
			@Nullable FallbackCall fallback) {
		Mono<Object> result = content(method, arguments, lookup, fallback, null);
		return method.contractMethod().result().optional()
				? result.<Object>map(Optional::of).switchIfEmpty(Mono.fromSupplier(Optional::empty)) : result;
	}

	private static Mono<Object> content(ClientMethod method, @Nullable Object[] arguments,
			@Nullable CallerLookup lookup, @Nullable FallbackCall fallback, @Nullable WaitingCaller waiting) {
		Mono<Object> content = (method.contractMethod().interaction() == Interaction.REQUEST_CHANNEL)
				? ClientMethodFlux.of(method, arguments, lookup, fallback).next()
				: ClientMethodMono.of(method, arguments, lookup, fallback, waiting);
		return method.contractMethod().result().isRequired()
				? content.switchIfEmpty(Mono.error(() -> ClientFailures.withoutResult(method))) : content;
	}

	private static @Nullable Object await(ClientMethod method, @Nullable Object[] arguments,
			@Nullable CallerLookup lookup, @Nullable ClientFallback fallback) throws Throwable {
		if (Schedulers.isInNonBlockingThread()) {
			throw new IllegalStateException(
					("'%s' returns a plain value, so calling it blocks, but the thread %s must not block. "
							+ "Return a Mono from the contract's method, or call it on another thread. "
							+ "If the caller has @RpcNonBlocking, you can also remove that annotation.")
						.formatted(method.contractMethod().route(), Thread.currentThread().getName()));
		}
		FallbackCall call = (fallback != null)
				? FallbackCall.blocking(fallback, method, arguments, Objects.requireNonNull(lookup)) : null;
		try {
			WaitingCaller waiting = new WaitingCaller();
			Object value = block(method, content(method, arguments, lookup, call, waiting), waiting);
			if (method.contractMethod().result().optional()) {
				return Optional.ofNullable(value);
			}
			return (value != null) ? value : Defaults.of(method.contractMethod().javaMethod().getReturnType());
		}
		catch (RuntimeException ex) {
			if (call == null || !call.appliesTo(ex)) {
				throw ex;
			}
			return call.respondNow(Exceptions.unwrap(ex));
		}
	}

	private static @Nullable Object block(ClientMethod method, Mono<Object> result, WaitingCaller waiting)
			throws Throwable {
		// Reactor would send the request, and only then notice the interrupt
		if (Thread.currentThread().isInterrupted()) {
			throw new RpcException(RpcStatus.CANCELLED,
					"The thread that called '%s' is interrupted: the call was not sent."
						.formatted(method.contractMethod().route()));
		}
		try {
			return waiting.result(hasDeclaredErrors(method) ? blockAndRebuild(method, result) : result.block());
		}
		catch (RpcException ex) {
			showCaller(ex);
			throw ex;
		}
		catch (RuntimeException ex) {
			if (ex.getCause() instanceof InterruptedException) {
				waiting.leave();
				throw new RpcException(RpcStatus.CANCELLED,
						"The thread that called '%s' was interrupted: the call was cancelled."
							.formatted(method.contractMethod().route()),
						ex);
			}
			throw ex;
		}
	}

	/**
	 * Wait for a result, or throw a declared error. Walking the caller's stack costs more
	 * than the call, so only the constructor of that error does it. The failure passes
	 * {@code block()} as a value, because Reactor would attach another stack trace.
	 */
	private static @Nullable Object blockAndRebuild(ClientMethod method, Mono<Object> result) throws Throwable {
		Object value = result.onErrorResume(RpcException.class, (sent) -> Mono.just(new Failure(sent))).block();
		if (value instanceof Failure failure) {
			throw method.codec().errors().decode(failure.sent());
		}
		return value;
	}

	/**
	 * Replace the event loop's stack trace with the caller's, also in the cause, because
	 * web servers log only the innermost exception.
	 */
	private static void showCaller(RpcException failure) {
		String proxy = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
			.walk((frames) -> frames.map(StackWalker.StackFrame::getDeclaringClass)
				.filter(Proxy::isProxyClass)
				.findFirst())
			.map(Class::getName)
			.orElse(null);
		StackTraceElement[] caller = Stream.of(new Throwable().getStackTrace())
			.dropWhile((frame) -> !frame.getClassName().equals(proxy))
			.toArray(StackTraceElement[]::new);
		if (caller.length == 0) {
			return;
		}
		failure.setStackTrace(caller);
		if (failure.getCause() instanceof RSocketErrorException sent) {
			sent.setStackTrace(caller);
		}
	}

	private record Failure(RpcException sent) {
	}

}
