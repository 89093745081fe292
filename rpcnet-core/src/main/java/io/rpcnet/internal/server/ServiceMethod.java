package io.rpcnet.internal.server;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;

import io.micrometer.context.ContextSnapshot;
import io.micrometer.context.ContextSnapshotFactory;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.ReactiveAdapter;
import reactor.core.CoreSubscriber;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;
import reactor.core.scheduler.Scheduler;
import reactor.util.context.ContextView;

import io.rpcnet.CallLabels;
import io.rpcnet.RpcContext;
import io.rpcnet.codec.PayloadCodec;
import io.rpcnet.internal.call.CallMonitor;
import io.rpcnet.internal.call.Coroutines;
import io.rpcnet.internal.call.MethodMonitor;
import io.rpcnet.internal.call.Side;
import io.rpcnet.internal.call.UserCodeErrors;
import io.rpcnet.internal.codec.MethodCodec;
import io.rpcnet.internal.codec.MethodCodecs;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.contract.Interaction;
import io.rpcnet.internal.contract.ResultStyle;
import io.rpcnet.internal.security.AccessRule;

/**
 * A method of a service, ready to be called. Its handle is bound to the bean and its
 * codecs are prepared, so a call needs no lookup.
 * <p>
 * Reactive and suspending methods are called on the event loop, or on one of Reactor's
 * parallel threads if the payload is large. All others are called on the handler
 * scheduler, where cancelling the call interrupts the thread. Both see the thread-locals
 * that belong to the Reactor context.
 */
final class ServiceMethod {

	private static final ContextSnapshotFactory snapshots = ContextSnapshotFactory.builder().build();

	private final ContractMethod method;

	private final int version;

	private final Object service;

	private final MethodHandle handle;

	private final MethodCodecs codecs;

	private final Scheduler handlers;

	private final MethodMonitor monitor;

	private final String contract;

	private final String name;

	private volatile @Nullable AccessRule rule;

	ServiceMethod(ContractMethod method, int version, Object service, List<PayloadCodec> formats, Scheduler handlers,
			CallMonitor monitor) {
		this.method = method;
		this.version = version;
		this.service = service;
		this.handle = handle(method.javaMethod(), service);
		this.codecs = new MethodCodecs(method, formats);
		this.codecs.check(method);
		this.handlers = handlers;
		this.monitor = monitor.monitor(Side.SERVER, method);
		this.contract = method.service();
		this.name = method.name();
	}

	private static MethodHandle handle(Method method, Object service) {
		Method invocable = AopUtils.selectInvocableMethod(method, service.getClass());
		// Services and their interfaces may be package-private
		invocable.setAccessible(true);
		try {
			return MethodHandles.lookup()
				.unreflect(invocable)
				.bindTo(service)
				.asFixedArity()
				.asSpreader(Object[].class, invocable.getParameterCount())
				.asType(MethodType.methodType(Object.class, Object[].class));
		}
		catch (IllegalAccessException ex) {
			throw new IllegalStateException("Method %s is not accessible".formatted(method), ex);
		}
	}

	ContractMethod contractMethod() {
		return this.method;
	}

	int version() {
		return this.version;
	}

	Object service() {
		return this.service;
	}

	Interaction interaction() {
		return this.method.interaction();
	}

	/**
	 * Apply another access rule to new calls.
	 */
	void protect(AccessRule rule) {
		this.rule = rule;
	}

	/**
	 * Return the access rule, or null when every caller is admitted without a check.
	 */
	@Nullable AccessRule rule() {
		return this.rule;
	}

	MethodMonitor monitor() {
		return this.monitor;
	}

	/**
	 * Return the logging labels of calls to this method over a connection.
	 * @param peer the address of the peer
	 * @param worker the label of this node, or null when it has none
	 */
	CallLabels labels(String peer, @Nullable String worker) {
		return new CallLabels(this.contract, this.name, peer, worker);
	}

	@Nullable MethodCodec codec(String mimeType) {
		return this.codecs.find(mimeType);
	}

	Set<String> mimeTypes() {
		return this.codecs.mimeTypes();
	}

	/**
	 * Return whether {@link #callOnce} reads the arguments before it returns.
	 */
	boolean readsAtOnce() {
		return switch (this.method.result().style()) {
			case REACTIVE, SUSPENDING -> true;
			case FUTURE, PLAIN -> false;
		};
	}

	/**
	 * Return the results of the method. It is called on subscription, which is allowed
	 * once.
	 * @param arguments reads the arguments, on the thread that calls the method
	 */
	Flux<Object> callMany(ServerCall call, Supplier<@Nullable Object[]> arguments) {
		if (!this.method.result().many()) {
			return callOnce(call, arguments).flux();
		}
		if (this.method.result().style() == ResultStyle.SUSPENDING) {
			return callSuspending(arguments).flatMapMany(this::publisher);
		}
		return handlerResults(call, arguments);
	}

	/**
	 * Call a method that has at most one result.
	 * @param arguments reads the arguments, on the thread that calls the method
	 * @param to the subscriber that receives the result
	 */
	void callOnce(ServerCall call, Supplier<@Nullable Object[]> arguments, CoreSubscriber<Object> to) {
		if (this.method.result().style() == ResultStyle.REACTIVE && !this.method.result().optional()) {
			invokeReactive(call, arguments.get(), to);
		}
		else {
			callOnce(call, arguments).subscribe(to);
		}
	}

	// Subscribe within the scope, too: this may run more of the handler's code
	@SuppressWarnings("try")
	private void invokeReactive(ServerCall call, @Nullable Object[] arguments, CoreSubscriber<Object> to) {
		if (call.isIntercepted()) {
			try (RpcContext.Scope security = call.setSecurity(false);
					ContextSnapshot.Scope snapshot = snapshots.setThreadLocalsFrom(to.currentContext());
					RpcContext.Scope keys = call.labels().log(call.requestId())) {
				publisher(invoke(arguments)).subscribe(to);
			}
		}
		else {
			try (RpcContext.Scope scope = call.makeCurrent(call.context(), false)) {
				publisher(invoke(arguments)).subscribe(to);
			}
		}
	}

	private Mono<Object> callOnce(ServerCall call, Supplier<@Nullable Object[]> arguments) {
		Mono<Object> result = switch (this.method.result().style()) {
			case REACTIVE -> Mono.fromDirect(handlerResults(call, arguments));
			case SUSPENDING -> withoutUnit(callSuspending(arguments));
			case FUTURE -> callBlocking(call, arguments).flatMap((future) -> Mono.fromDirect(publisher(future)));
			case PLAIN -> callBlocking(call, arguments);
		};
		return this.method.result().optional() ? result.mapNotNull(ServiceMethod::unwrap) : result;
	}

	private Flux<Object> handlerResults(ServerCall call, Supplier<@Nullable Object[]> arguments) {
		return new HandlerResultFlux(call, (context) -> publisher(
				call.isIntercepted() ? invoke(arguments.get(), call, context) : invoke(arguments.get())));
	}

	private Mono<Object> callSuspending(Supplier<@Nullable Object[]> arguments) {
		return Mono.defer(() -> Coroutines.call(this.handle, arguments.get()));
	}

	private Mono<Object> withoutUnit(Mono<Object> result) {
		return (this.method.resultType() != null) ? result : result.ignoreElement();
	}

	private Mono<Object> callBlocking(ServerCall call, Supplier<@Nullable Object[]> arguments) {
		return Mono.deferContextual((context) -> Mono
			.create((sink) -> sink.onCancel(schedule(call, () -> answer(call, arguments, context, sink)))));
	}

	// The handler has not run if this pool is full. It may use others itself
	private Disposable schedule(ServerCall call, Runnable handler) {
		try {
			return this.handlers.schedule(handler);
		}
		catch (RejectedExecutionException ex) {
			call.rejectHandler();
			throw ex;
		}
	}

	private void answer(ServerCall call, Supplier<@Nullable Object[]> arguments, ContextView context,
			MonoSink<Object> sink) {
		call.startHandler();
		try {
			sink.success(invokeBlocking(call, arguments.get(), context));
		}
		catch (Throwable ex) {
			// The thread was interrupted because nobody waits for the result
			if (!call.isAbandoned()) {
				sink.error(ex);
			}
		}
	}

	// Without interceptors, the Reactor context holds no other values with thread-locals
	@SuppressWarnings("try")
	private @Nullable Object invokeBlocking(ServerCall call, @Nullable Object[] arguments, ContextView context) {
		if (call.isIntercepted()) {
			try (RpcContext.Scope security = call.setSecurity(true)) {
				return invoke(arguments, call, context);
			}
		}
		try (RpcContext.Scope scope = call.makeCurrent(call.context(), true)) {
			return invoke(arguments);
		}
	}

	// Set the logging keys last: an accessor of the application may have removed them
	@SuppressWarnings("try")
	private @Nullable Object invoke(@Nullable Object[] arguments, ServerCall call, ContextView context) {
		try (ContextSnapshot.Scope snapshot = snapshots.setThreadLocalsFrom(context);
				RpcContext.Scope keys = call.labels().log(call.requestId())) {
			return invoke(arguments);
		}
	}

	private @Nullable Object invoke(@Nullable Object[] arguments) {
		try {
			return (Object) this.handle.invokeExact(arguments);
		}
		catch (Throwable ex) {
			throw UserCodeErrors.propagate(ex);
		}
	}

	private Publisher<Object> publisher(@Nullable Object result) {
		ReactiveAdapter adapter = this.method.result().adapter();
		if (result == null || adapter == null) {
			throw new IllegalStateException(
					"%s returned null instead of a %s".formatted(this.method.javaMethod().toGenericString(),
							this.method.javaMethod().getReturnType().getSimpleName()));
		}
		return adapter.toPublisher(result);
	}

	private static @Nullable Object unwrap(Object optional) {
		return ((Optional<?>) optional).orElse(null);
	}

}
