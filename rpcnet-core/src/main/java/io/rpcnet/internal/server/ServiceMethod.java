package io.rpcnet.internal.server;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.ReactiveAdapter;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

import io.rpcnet.CallLabels;
import io.rpcnet.codec.PayloadCodec;
import io.rpcnet.internal.call.CallMonitor;
import io.rpcnet.internal.call.Coroutines;
import io.rpcnet.internal.call.MethodMonitor;
import io.rpcnet.internal.call.Publishers;
import io.rpcnet.internal.call.Side;
import io.rpcnet.internal.call.UserCodeErrors;
import io.rpcnet.internal.codec.MethodCodec;
import io.rpcnet.internal.codec.MethodCodecs;
import io.rpcnet.internal.codec.MethodErrors;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.contract.Interaction;
import io.rpcnet.internal.contract.ResultStyle;
import io.rpcnet.internal.security.AccessRule;

/**
 * A method of a service, ready to be invoked by {@link HandlerInvoker}. Its method handle
 * is bound to the bean and its codecs are prepared, so a call needs no lookup.
 */
final class ServiceMethod {

	private final ContractMethod method;

	private final int version;

	private final Object service;

	private final boolean mayBlock;

	private final MethodHandle handle;

	private final MethodCodecs codecs;

	private final Scheduler handlers;

	/** Null unless the handlers run on RpcNet's own pool. */
	private final ContractQueue.@Nullable Method queue;

	private final MethodMonitor monitor;

	private final String contract;

	private final String name;

	private volatile @Nullable AccessRule rule;

	private volatile boolean interruptedOnCancel;

	private volatile HandlerLimits.@Nullable Limit limit;

	ServiceMethod(ContractMethod method, int version, Object service, boolean nonBlocking, List<PayloadCodec> formats,
			Scheduler handlers, CallMonitor monitor) {
		this.method = method;
		this.version = version;
		this.service = service;
		this.mayBlock = !nonBlocking && !method.result().style().isReactive();
		this.handle = handle(method.javaMethod(), service);
		this.codecs = new MethodCodecs(method, formats);
		this.codecs.check(method);
		this.handlers = handlers;
		this.queue = (handlers instanceof HandlerPool pool && this.mayBlock) ? pool.addMethod(method.service()) : null;
		this.monitor = monitor.monitor(Side.SERVER, method);
		this.contract = method.service();
		this.name = method.name();
	}

	private static MethodHandle handle(Method method, Object service) {
		Method invocable = AopUtils.selectInvocableMethod(method, service.getClass());
		// Services and their interfaces may be package-private
		invocable.setAccessible(true);
		try {
			MethodHandle direct = MethodHandles.lookup()
				.unreflect(invocable)
				.bindTo(service)
				.asFixedArity()
				.asSpreader(Object[].class, invocable.getParameterCount())
				.asType(MethodType.methodType(Object.class, Object[].class));
			return OmittedArguments.accept(direct, method, service);
		}
		catch (ReflectiveOperationException ex) {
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

	/** Return whether the handler runs on the handler scheduler. */
	boolean mayBlock() {
		return this.mayBlock;
	}

	/** Return whether a cancellation could interrupt a thread, or cancel a future. */
	boolean isInterruptible() {
		return this.mayBlock || this.method.result().style() == ResultStyle.FUTURE;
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
	 * Run a blocking handler on the handler scheduler.
	 * @param call the call if it may be rejected because of its deadline, or null
	 * @param lent a thread that may run the handler, or null
	 * @throws RejectedExecutionException if the scheduler is at capacity
	 */
	Disposable schedule(Runnable handler, PoolTask.@Nullable Sheddable call, @Nullable LentThread lent) {
		return (this.queue != null) ? ((HandlerPool) this.handlers).schedule(this.queue, handler, call, lent)
				: this.handlers.schedule(handler);
	}

	void limit(HandlerLimits.@Nullable Limit limit) {
		this.limit = limit;
	}

	/** Return the concurrency limits of the method and its contract, or null for none. */
	HandlerLimits.@Nullable Limit limit() {
		return this.limit;
	}

	void interruptOnCancel(boolean interrupt) {
		this.interruptedOnCancel = interrupt;
	}

	/** Return whether cancelling a call interrupts the method if it blocks. */
	boolean isInterruptedOnCancel() {
		return this.interruptedOnCancel;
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

	MethodErrors errors() {
		return this.codecs.errors();
	}

	Set<String> mimeTypes() {
		return this.codecs.mimeTypes();
	}

	/** Invoke a Kotlin suspend function when the result is subscribed to. */
	Mono<Object> invokeSuspending(Supplier<@Nullable Object[]> arguments) {
		return Mono.defer(() -> Coroutines.call(this.handle, arguments.get()));
	}

	/** Invoke the Java method on this thread. */
	@Nullable Object invoke(@Nullable Object[] arguments) {
		try {
			return (Object) this.handle.invokeExact(arguments);
		}
		catch (Throwable ex) {
			throw UserCodeErrors.propagate(ex);
		}
	}

	/** Adapt the return value of the Java method. */
	Publisher<Object> publisher(@Nullable Object result) {
		ResultStyle style = this.method.result().style();
		if (style == ResultStyle.PLAIN || (style == ResultStyle.FUTURE && result == null)) {
			return Mono.justOrEmpty(result);
		}
		// Cancelling a future skips its remaining stages, and hides their failure
		if (style == ResultStyle.FUTURE && !this.interruptedOnCancel && result instanceof CompletionStage<?> stage) {
			return Mono.fromFuture(stage.toCompletableFuture(), true);
		}
		ReactiveAdapter adapter = this.method.result().adapter();
		if (result == null || adapter == null) {
			throw new IllegalStateException(
					"%s returned null instead of a %s".formatted(this.method.javaMethod().toGenericString(),
							this.method.javaMethod().getReturnType().getSimpleName()));
		}
		return Publishers.of(adapter, result);
	}

}
