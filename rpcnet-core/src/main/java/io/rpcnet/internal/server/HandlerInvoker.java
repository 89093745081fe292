package io.rpcnet.internal.server;

import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Supplier;

import io.micrometer.context.ContextSnapshot;
import io.micrometer.context.ContextSnapshotFactory;
import io.rsocket.Payload;
import org.jspecify.annotations.Nullable;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Operators;
import reactor.util.context.ContextView;

import io.rpcnet.RpcContext;
import io.rpcnet.RpcException;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.contract.ResultStyle;
import io.rpcnet.internal.server.route.ServiceMethod;
import io.rpcnet.internal.wire.BorrowedPayload;

/**
 * Invokes the handler of a call on the right thread, with the context of the call.
 * <p>
 * Reactive and suspending methods, and those that are declared not to block, run on the
 * event loop, or on one of Reactor's parallel threads if the payload is large. All other
 * methods run on the handler scheduler, each as a {@link HandlerTask}. Both kinds see the
 * thread-locals that belong to the Reactor context.
 */
final class HandlerInvoker {

	private static final ContextSnapshotFactory snapshots = ContextSnapshotFactory.builder().build();

	private HandlerInvoker() {
	}

	/**
	 * Invoke a handler that has at most one result.
	 * @param payload the request's payload, released when it is read
	 * @param subscriber receives the result
	 */
	static void invokeOnce(ServerCall call, Payload payload, CoreSubscriber<Object> subscriber) {
		call.recordInvocation();
		RpcException rejection = call.takeSlot();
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
		else if (result.style() != ResultStyle.SUSPENDING && !result.optional()) {
			invokeReactive(call, CallArguments.read(call, payload), subscriber);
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
		return (call.serviceMethod().limit() == null) ? admittedResults(call, arguments) : Flux.defer(() -> {
			RpcException rejection = call.takeSlot();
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
			return method.invokeSuspending(arguments).flatMapMany(method::publisher);
		}
		return reactiveResults(call, arguments);
	}

	// Also subscribe within the scope, because subscribing may run more of the handler's
	// code
	@SuppressWarnings("try")
	private static void invokeReactive(ServerCall call, @Nullable Object[] arguments,
			CoreSubscriber<Object> subscriber) {
		ServiceMethod method = call.serviceMethod();
		if (call.isIntercepted()) {
			try (RpcContext.Scope security = call.setSecurity(false);
					ContextSnapshot.Scope snapshot = snapshots.setThreadLocalsFrom(subscriber.currentContext());
					RpcContext.Scope keys = call.labels().log(call.requestId())) {
				method.publisher(call.invoke(arguments)).subscribe(subscriber);
			}
		}
		else {
			try (RpcContext.Scope scope = call.makeCurrent(call.context(), false)) {
				method.publisher(call.invoke(arguments)).subscribe(subscriber);
			}
		}
	}

	private static Mono<Object> result(ServerCall call, Supplier<@Nullable Object[]> arguments) {
		ServiceMethod method = call.serviceMethod();
		ContractMethod.Result declared = method.contractMethod().result();
		Mono<Object> result = switch (declared.style()) {
			case REACTIVE -> reactiveResult(call, arguments);
			// Kotlin's Unit is not a result
			case SUSPENDING -> (declared.type() != null) ? method.invokeSuspending(arguments)
					: method.invokeSuspending(arguments).ignoreElement();
			case FUTURE -> method.mayBlock()
					? blockingResult(call, arguments).flatMap((future) -> Mono.fromDirect(method.publisher(future)))
					: reactiveResult(call, arguments);
			case PLAIN -> method.mayBlock() ? blockingResult(call, arguments) : reactiveResult(call, arguments);
		};
		return declared.optional() ? result.mapNotNull(HandlerInvoker::unwrap) : result;
	}

	private static Mono<Object> reactiveResult(ServerCall call, Supplier<@Nullable Object[]> arguments) {
		return Mono.fromDirect(reactiveResults(call, arguments));
	}

	private static Flux<Object> reactiveResults(ServerCall call, Supplier<@Nullable Object[]> arguments) {
		ServiceMethod method = call.serviceMethod();
		return new HandlerResultFlux(call, (context) -> method.publisher(call.isIntercepted()
				? invokeWithThreadLocals(call, arguments.get(), context) : call.invoke(arguments.get())));
	}

	private static Mono<Object> blockingResult(ServerCall call, Supplier<@Nullable Object[]> arguments) {
		return Mono.create((sink) -> HandlerTask.schedule(call,
				() -> invokeBlocking(call, arguments.get(), sink.contextView()), sink));
	}

	// Without interceptors, the values of the Reactor context do not become thread-locals
	@SuppressWarnings("try")
	private static @Nullable Object invokeBlocking(ServerCall call, @Nullable Object[] arguments, ContextView context) {
		// The filters of a request need their security context afterwards
		boolean ownsThread = call.lentThread() == null;
		if (call.isIntercepted()) {
			try (RpcContext.Scope security = call.setSecurity(ownsThread)) {
				return invokeWithThreadLocals(call, arguments, context);
			}
		}
		try (RpcContext.Scope scope = call.makeCurrent(call.context(), ownsThread)) {
			return call.invoke(arguments);
		}
	}

	// Set the MDC keys last, because an accessor of the application may remove them
	@SuppressWarnings("try")
	private static @Nullable Object invokeWithThreadLocals(ServerCall call, @Nullable Object[] arguments,
			ContextView context) {
		try (ContextSnapshot.Scope snapshot = snapshots.setThreadLocalsFrom(context);
				RpcContext.Scope keys = call.labels().log(call.requestId())) {
			return call.invoke(arguments);
		}
	}

	private static @Nullable Object unwrap(Object optional) {
		return ((Optional<?>) optional).orElse(null);
	}

}
