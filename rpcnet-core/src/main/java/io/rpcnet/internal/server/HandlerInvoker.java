package io.rpcnet.internal.server;

import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Supplier;

import io.rsocket.Payload;
import org.jspecify.annotations.Nullable;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Operators;

import io.rpcnet.RpcContext;
import io.rpcnet.RpcException;
import io.rpcnet.internal.call.Publishers;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.contract.ResultStyle;
import io.rpcnet.internal.server.route.ServiceMethod;
import io.rpcnet.internal.wire.BorrowedPayload;

/**
 * Invokes the handler of a call on the right thread, in the {@link CallScope} of the
 * call.
 * <p>
 * Reactive and suspending methods, and those that are declared not to block, run on the
 * event loop, or on one of Reactor's parallel threads if the payload is large. All other
 * methods run on the handler scheduler, each as a {@link HandlerTask}.
 */
final class HandlerInvoker {

	private HandlerInvoker() {
	}

	/**
	 * Invoke a handler that has at most one result.
	 * @param payload the request's payload, released when it is read
	 * @param subscriber receives the result
	 */
	static void invokeOnce(ServerCall call, Payload payload, CoreSubscriber<Object> subscriber) {
		call.recordInvocation();
		RpcException rejection = call.admitHandler(true);
		if (rejection != null) {
			// An interceptor may try again with the same payload
			if (!call.isIntercepted()) {
				payload.release();
			}
			Operators.error(subscriber, rejection);
			return;
		}
		ContractMethod.Result result = call.serviceMethod().contractMethod().result();
		if (call.serviceMethod().mayBlock()) {
			// Another thread reads the arguments, when the buffer may hold another frame
			BorrowedPayload.keep(payload);
		}
		else if (result.style() != ResultStyle.SUSPENDING && !result.optional() && !needsReleaseHook(result)) {
			invokeReactive(call, payload, subscriber);
			return;
		}
		result(call, () -> CallArguments.read(call, payload)).subscribe(subscriber);
	}

	/**
	 * Return the results of a handler. Subscribing invokes the handler, and is allowed
	 * once.
	 * @param arguments reads the arguments, on the thread that invokes the handler
	 */
	static Flux<Object> results(ServerCall call, Supplier<@Nullable Object[]> arguments) {
		call.recordInvocation();
		return (call.serviceMethod().limit() == null) ? admittedResults(call, arguments)
				: Publishers.defer((subscriber) -> {
					RpcException rejection = call.admitHandler(false);
					return (rejection != null) ? Flux.error(rejection) : admittedResults(call, arguments);
				});
	}

	private static Flux<Object> admittedResults(ServerCall call, Supplier<@Nullable Object[]> arguments) {
		ServiceMethod method = call.serviceMethod();
		ContractMethod.Result result = method.contractMethod().result();
		if (!result.many()) {
			// The call cancels a future before it cancels this subscription
			return result(call, arguments)
				.onErrorResume((ex) -> ex instanceof CancellationException && call.isAbandoned(), (ex) -> Mono.never())
				.flux();
		}
		if (result.style() == ResultStyle.SUSPENDING) {
			return ScopedFlux.ofStep(call, () -> method.invokeSuspending(arguments).flatMapMany(method::publisher));
		}
		return reactiveResults(call, arguments);
	}

	// Also subscribe within the scope, because subscribing may run more
	// of the handler's code
	@SuppressWarnings("try")
	private static void invokeReactive(ServerCall call, Payload payload, CoreSubscriber<Object> subscriber) {
		try (RpcContext.Scope scope = CallScope.enter(call, subscriber.currentContext(), CallScope.Owner.ANY)) {
			call.serviceMethod().publisher(call.invoke(CallArguments.read(call, payload))).subscribe(subscriber);
		}
	}

	private static Mono<Object> result(ServerCall call, Supplier<@Nullable Object[]> arguments) {
		ServiceMethod method = call.serviceMethod();
		ContractMethod.Result declared = method.contractMethod().result();
		Mono<Object> result = switch (declared.style()) {
			case REACTIVE -> reactiveResult(call, arguments);
			case SUSPENDING -> suspendingResult(call, arguments);
			case FUTURE -> method.mayBlock()
					? blockingResult(call, arguments).flatMap((future) -> Mono.fromDirect(method.publisher(future)))
					: reactiveResult(call, arguments);
			case PLAIN -> method.mayBlock() ? blockingResult(call, arguments) : reactiveResult(call, arguments);
		};
		Mono<Object> value = declared.optional() ? result.mapNotNull(HandlerInvoker::unwrap) : result;
		return needsReleaseHook(declared) ? value.contextWrite(LateResults.HOOK) : value;
	}

	private static boolean needsReleaseHook(ContractMethod.Result declared) {
		return declared.isReferenceCounted()
				&& (declared.style() == ResultStyle.PLAIN || declared.style() == ResultStyle.FUTURE);
	}

	// Kotlin's Unit is not a result
	private static Mono<Object> suspendingResult(ServerCall call, Supplier<@Nullable Object[]> arguments) {
		ServiceMethod method = call.serviceMethod();
		Mono<Object> result = Mono.fromDirect(ScopedFlux.ofStep(call, () -> method.invokeSuspending(arguments)));
		return (method.contractMethod().result().type() != null) ? result : result.ignoreElement();
	}

	private static Mono<Object> reactiveResult(ServerCall call, Supplier<@Nullable Object[]> arguments) {
		return Mono.fromDirect(reactiveResults(call, arguments));
	}

	private static Flux<Object> reactiveResults(ServerCall call, Supplier<@Nullable Object[]> arguments) {
		ServiceMethod method = call.serviceMethod();
		return ScopedFlux.ofStep(call, () -> method.publisher(call.invoke(arguments.get())));
	}

	private static Mono<Object> blockingResult(ServerCall call, Supplier<@Nullable Object[]> arguments) {
		return Mono.create((sink) -> HandlerTask.schedule(call, () -> call.invoke(arguments.get()), sink));
	}

	private static @Nullable Object unwrap(Object optional) {
		return ((Optional<?>) optional).orElse(null);
	}

}
