package io.rpcnet.internal.client;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import io.rsocket.RSocketErrorException;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ReactiveAdapter;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.client.RpcClientInterceptor;
import io.rpcnet.internal.balancer.MethodLatency;
import io.rpcnet.internal.balancer.NodeSelector;
import io.rpcnet.internal.call.CallTracer;
import io.rpcnet.internal.call.Coroutines;
import io.rpcnet.internal.call.MethodMonitor;
import io.rpcnet.internal.cbor.Defaults;
import io.rpcnet.internal.codec.MethodCodec;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.contract.Interaction;
import io.rpcnet.internal.contract.ResultStyle;
import io.rpcnet.internal.credentials.CachedToken;
import io.rpcnet.internal.credentials.TokenSource;
import io.rpcnet.internal.wire.RouteMetadata;

/**
 * One method of a client, with everything that does not depend on the call prepared.
 * Returns results in the style of the Java method.
 *
 * @param contractMethod the method of the contract
 * @param version the contract's version
 * @param codec encodes arguments and decodes results
 * @param metadata writes the metadata of requests
 * @param selector chooses the node
 * @param settings the settings of its calls
 * @param interceptors the interceptors, outermost first
 * @param monitor is told of each call that is sent
 * @param tracer creates the spans of calls, or null without tracing
 * @param tokens gives the token of each request, or null when requests carry none
 * @param ownToken the application's own token, if calls are made with it: sent with the
 * request or with the connection; otherwise null
 * @param budget limits how many calls of the contract are sent again
 * @param latency the mean latency of its calls, which all copies share
 */
public record ClientMethod(ContractMethod contractMethod, int version, MethodCodec codec, RouteMetadata metadata,
		NodeSelector selector, CallSettings settings, List<RpcClientInterceptor> interceptors, MethodMonitor monitor,
		@Nullable CallTracer tracer, @Nullable TokenSource tokens, @Nullable CachedToken ownToken, RetryBudget budget,
		MethodLatency latency) {

	public ClientMethod {
		interceptors = List.copyOf(interceptors);
	}

	public ClientMethod with(CallSettings settings) {
		return new ClientMethod(this.contractMethod, this.version, this.codec, this.metadata, this.selector, settings,
				this.interceptors, this.monitor, this.tracer, this.tokens, this.ownToken, this.budget, this.latency);
	}

	public ClientMethod with(NodeSelector selector) {
		return new ClientMethod(this.contractMethod, this.version, this.codec, this.metadata, selector, this.settings,
				this.interceptors, this.monitor, this.tracer, this.tokens, this.ownToken, this.budget, this.latency);
	}

	/**
	 * Call the method.
	 * @return the return value of the Java method
	 */
	public @Nullable Object call(@Nullable Object[] arguments) {
		ReactiveAdapter adapter = this.contractMethod.result().adapter();
		if (adapter == null) {
			return (this.contractMethod.result().style() == ResultStyle.SUSPENDING) ? suspend(arguments)
					: await(single(arguments));
		}
		return adapter.fromPublisher(this.contractMethod.result().many() ? many(arguments) : single(arguments));
	}

	private @Nullable Object suspend(@Nullable Object[] arguments) {
		Object continuation = arguments[arguments.length - 1];
		return (this.contractMethod.resultType() != null) ? Coroutines.await(single(arguments), continuation)
				: Coroutines.awaitCompletion(single(arguments), continuation);
	}

	private Mono<Object> single(@Nullable Object[] arguments) {
		Mono<Object> result = one(arguments);
		return this.contractMethod.result().optional()
				? result.<Object>map(Optional::of).switchIfEmpty(Mono.fromSupplier(Optional::empty)) : result;
	}

	private Mono<Object> one(@Nullable Object[] arguments) {
		if (this.contractMethod.interaction() == Interaction.REQUEST_CHANNEL) {
			return many(arguments).next();
		}
		return ClientMethodMono.of(this, arguments);
	}

	private Flux<Object> many(@Nullable Object[] arguments) {
		return ClientMethodFlux.of(this, arguments);
	}

	private @Nullable Object await(Mono<Object> result) {
		if (Schedulers.isInNonBlockingThread()) {
			throw new IllegalStateException(
					("'%s' returns a plain value, so calling it blocks, and %s is a thread that must not block. "
							+ "Return a Mono from the contract's method, or call it on another thread.")
						.formatted(this.contractMethod.route(), Thread.currentThread().getName()));
		}
		Object value = block(result);
		return (value != null) ? value : Defaults.of(this.contractMethod.javaMethod().getReturnType());
	}

	private @Nullable Object block(Mono<Object> result) {
		try {
			return result.block();
		}
		catch (RpcException ex) {
			showCaller(ex);
			throw ex;
		}
		catch (RuntimeException ex) {
			if (ex.getCause() instanceof InterruptedException) {
				throw new RpcException(RpcStatus.CANCELLED,
						"The thread that called '%s' was interrupted: the call was cancelled."
							.formatted(this.contractMethod.route()),
						ex);
			}
			throw ex;
		}
	}

	/**
	 * Replace the trace of an event loop by that of the caller, also in the cause: web
	 * servers log only the innermost one.
	 */
	private static void showCaller(RpcException failure) {
		StackTraceElement[] caller = Stream.of(new Throwable().getStackTrace())
			.dropWhile((frame) -> !frame.getClassName().contains("$Proxy"))
			.toArray(StackTraceElement[]::new);
		if (caller.length == 0) {
			return;
		}
		failure.setStackTrace(caller);
		if (failure.getCause() instanceof RSocketErrorException sent) {
			sent.setStackTrace(caller);
		}
	}

}
