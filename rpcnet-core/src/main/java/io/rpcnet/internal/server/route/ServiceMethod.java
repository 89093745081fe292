package io.rpcnet.internal.server.route;

import java.lang.invoke.MethodHandle;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.ReactiveAdapter;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Async;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

import io.rpcnet.CallLabels;
import io.rpcnet.codec.PayloadCodec;
import io.rpcnet.internal.call.CallMonitor;
import io.rpcnet.internal.call.Coroutines;
import io.rpcnet.internal.call.MethodMonitor;
import io.rpcnet.internal.call.Publishers;
import io.rpcnet.internal.call.Side;
import io.rpcnet.internal.call.SpreadHandles;
import io.rpcnet.internal.call.UserCodeErrors;
import io.rpcnet.internal.codec.MethodCodec;
import io.rpcnet.internal.codec.MethodCodecs;
import io.rpcnet.internal.codec.MethodErrors;
import io.rpcnet.internal.contract.CallerSignature;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.contract.Interaction;
import io.rpcnet.internal.contract.JsonViews;
import io.rpcnet.internal.contract.ListedErrors;
import io.rpcnet.internal.contract.ResultStyle;
import io.rpcnet.internal.lifecycle.Lazy;
import io.rpcnet.internal.security.AccessRule;
import io.rpcnet.internal.server.limit.HandlerLimit;
import io.rpcnet.internal.server.limit.HiddenQueue;
import io.rpcnet.internal.server.limit.HiddenQueues;
import io.rpcnet.internal.server.limit.OneWayBacklog;
import io.rpcnet.internal.server.pool.HandlerExecutor;
import io.rpcnet.internal.thread.RpcScheduler;

/**
 * A method of a service, ready to be invoked. Its method handle is bound to the bean and
 * its codecs are prepared, so a call needs no lookup.
 */
public final class ServiceMethod {

	private final ContractMethod method;

	private final int version;

	private final CallerSignature signature;

	private final Object service;

	private final boolean mayBlock;

	private final MethodHandle handle;

	private final Function<ContractMethod, MethodCodecs> codecFactory;

	private volatile MethodCodecs codecs;

	private volatile RequestParameter[] requestParameters = {};

	private final Lazy<HandlerExecutor> executor;

	private final boolean async;

	private final MethodMonitor monitor;

	private final String contract;

	private final String name;

	private volatile @Nullable AccessRule rule;

	private volatile boolean scoped;

	private volatile boolean interruptedOnCancel;

	private volatile boolean rejectedEarly = true;

	private volatile @Nullable HandlerLimit limit;

	private volatile @Nullable HiddenQueue hiddenQueue;

	private volatile @Nullable OneWayBacklog backlog;

	private volatile @Nullable ArgumentValidator validator;

	private volatile @Nullable String constraintProblem;

	ServiceMethod(Contract contract, ContractMethod method, Object service, boolean nonBlocking,
			List<PayloadCodec> formats, ListedErrors listed, Scheduler handlers, CallMonitor monitor) {
		this.method = method;
		this.version = contract.version();
		this.signature = new CallerSignature(contract.type(), method);
		this.service = service;
		this.mayBlock = !nonBlocking && !method.result().style().isReactive();
		this.handle = handle(method.javaMethod(), service);
		this.codecFactory = (read) -> new MethodCodecs(read, formats, listed,
				new JsonViews(method, AopUtils.getTargetClass(service)));
		this.codecs = this.codecFactory.apply(method);
		this.codecs.check(method);
		// Only methods that use the pool get a place in its queue
		this.executor = new Lazy<>(() -> HandlerExecutor.of(handlers, method.service()));
		if (this.mayBlock) {
			this.executor.get();
		}
		this.async = method.result().style() == ResultStyle.FUTURE && isAsync(method, AopUtils.getTargetClass(service));
		this.monitor = monitor.monitor(Side.SERVER, method);
		this.contract = method.service();
		this.name = method.name();
	}

	private static MethodHandle handle(Method method, Object service) {
		try {
			return OmittedArguments.accept(SpreadHandles.of(method, service), method, service);
		}
		catch (ReflectiveOperationException ex) {
			throw new IllegalStateException("Method %s is not accessible".formatted(method), ex);
		}
	}

	private static boolean isAsync(ContractMethod method, Class<?> service) {
		return AnnotatedElementUtils.hasAnnotation(method.handler(service), Async.class)
				|| AnnotatedElementUtils.hasAnnotation(service, Async.class);
	}

	public ContractMethod contractMethod() {
		return this.method;
	}

	public int version() {
		return this.version;
	}

	public CallerSignature signature() {
		return this.signature;
	}

	Object service() {
		return this.service;
	}

	/** Return whether the handler runs on the handler scheduler. */
	public boolean mayBlock() {
		return this.mayBlock;
	}

	/** Return whether the handler runs within the server's scope of blocking handlers. */
	public boolean isScoped() {
		return this.scoped;
	}

	/** Let the handler run within that scope, if it may block. */
	public void enableScope() {
		this.scoped = this.mayBlock;
	}

	/** Return whether a cancellation could interrupt a thread, or cancel a future. */
	boolean isInterruptible() {
		return this.mayBlock || this.method.result().style() == ResultStyle.FUTURE;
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
	public @Nullable AccessRule rule() {
		return this.rule;
	}

	public MethodMonitor monitor() {
		return this.monitor;
	}

	public HandlerExecutor executor() {
		return this.executor.get();
	}

	/** Return whether a call that would miss its deadline is rejected. */
	public boolean isRejectedEarly() {
		return this.rejectedEarly;
	}

	/** Return the concurrency limits of the method and its contract, or null for none. */
	public @Nullable HandlerLimit limit() {
		return this.limit;
	}

	void setLimit(@Nullable HandlerLimit limit) {
		this.limit = limit;
	}

	/**
	 * Return whether calls may wait where RpcNet cannot see them.
	 * @param pooled whether blocking handlers run on the pool, which sees its own queue
	 */
	boolean mayHideQueue(boolean pooled) {
		return this.method.result().style() != ResultStyle.PLAIN || (this.mayBlock && !pooled);
	}

	/** Return what watches for a queue inside the application, or null. */
	public @Nullable HiddenQueue hiddenQueue() {
		return this.hiddenQueue;
	}

	/** Return what limits the running handlers of a one-way method, or null. */
	public @Nullable OneWayBacklog backlog() {
		return (this.limit == null) ? this.backlog : null;
	}

	void watchHiddenQueue(HiddenQueues node) {
		if (this.method.interaction() == Interaction.REQUEST_RESPONSE) {
			this.hiddenQueue = new HiddenQueue(this.method.route(), node);
		}
		else if (this.method.interaction() == Interaction.FIRE_AND_FORGET) {
			this.backlog = new OneWayBacklog(RpcScheduler.TIMERS::get, System::nanoTime);
		}
	}

	void enforce(List<RequestParameter> parameters) {
		this.requestParameters = parameters.toArray(RequestParameter[]::new);
		this.codecs = this.codecFactory.apply(this.method
			.withNullable(parameters.stream().map((parameter) -> parameter.declared().getParameterIndex()).toList()));
	}

	void validate(ArgumentValidator validator) {
		this.validator = validator;
	}

	void ignoreConstraints(String problem) {
		this.constraintProblem = problem;
	}

	/** Return why the validator skips some constraints, with the fix, or else null. */
	public @Nullable String constraintProblem() {
		return this.constraintProblem;
	}

	/** Return the caller's stream as the handler gets it. */
	public Flux<Object> validated(Flux<Object> items, int position, @Nullable Object[] arguments) {
		ArgumentValidator present = this.validator;
		return (present != null) ? present.validate(items, position, arguments) : items;
	}

	private @Nullable Object[] validated(@Nullable Object[] arguments) {
		for (RequestParameter parameter : this.requestParameters) {
			parameter.apply(arguments);
		}
		ArgumentValidator present = this.validator;
		if (present != null) {
			present.validate(arguments);
		}
		return arguments;
	}

	/** Apply the properties below {@code rpcnet.server.handlers}. */
	void configure(boolean interruptedOnCancel, boolean rejectedEarly) {
		this.interruptedOnCancel = interruptedOnCancel;
		this.rejectedEarly = rejectedEarly;
	}

	/** Return whether cancelling a call interrupts the method if it blocks. */
	public boolean isInterruptedOnCancel() {
		return this.interruptedOnCancel;
	}

	/**
	 * Return whether cancelling a call cancels the future of its handler. That skips the
	 * remaining stages, but would not stop an {@code @Async} method, and hide its end.
	 */
	public boolean cancelsFuture() {
		return this.interruptedOnCancel && !this.async;
	}

	/** Return whether cancelling a call stops its handler. */
	public boolean isStoppedOnCancel() {
		return (this.method.result().style() == ResultStyle.FUTURE) ? cancelsFuture()
				: !this.mayBlock || this.interruptedOnCancel;
	}

	/**
	 * Return the logging labels of calls to this method over a connection.
	 * @param peer the address of the peer
	 * @param worker the label of this node, or null when it has none
	 */
	public CallLabels labels(String peer, @Nullable String worker) {
		return new CallLabels(this.contract, this.name, peer, worker);
	}

	public @Nullable MethodCodec codec(String mimeType) {
		return this.codecs.find(mimeType);
	}

	public MethodErrors errors() {
		return this.codecs.errors();
	}

	public Set<String> mimeTypes() {
		return this.codecs.mimeTypes();
	}

	/** Invoke a Kotlin suspend function when the result is subscribed to. */
	public Mono<Object> invokeSuspending(Supplier<@Nullable Object[]> arguments) {
		return Mono.defer(() -> Coroutines.call(this.handle, validated(arguments.get())));
	}

	/** Invoke the Java method on this thread. */
	public @Nullable Object invoke(@Nullable Object[] arguments) {
		try {
			return (Object) this.handle.invokeExact(validated(arguments));
		}
		catch (Throwable ex) {
			throw UserCodeErrors.propagate(ex);
		}
	}

	/** Adapt the return value of the Java method. */
	public Publisher<Object> publisher(@Nullable Object result) {
		ResultStyle style = this.method.result().style();
		if (style == ResultStyle.PLAIN || (style == ResultStyle.FUTURE && result == null)) {
			return Mono.justOrEmpty(result);
		}
		// The call decides whether to cancel the future
		if (style == ResultStyle.FUTURE && result instanceof CompletionStage<?> stage) {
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
