package io.rpcnet.internal.call;

import java.lang.invoke.MethodHandle;

import kotlin.Unit;
import kotlin.coroutines.AbstractCoroutineContextElement;
import kotlin.coroutines.Continuation;
import kotlin.coroutines.CoroutineContext;
import kotlinx.coroutines.Dispatchers;
import kotlinx.coroutines.ThreadContextElement;
import kotlinx.coroutines.flow.Flow;
import kotlinx.coroutines.reactive.ReactiveFlowKt;
import kotlinx.coroutines.reactor.MonoKt;
import kotlinx.coroutines.reactor.ReactorContext;
import org.jspecify.annotations.Nullable;
import org.springframework.core.PropagationContextElement;
import reactor.core.Exceptions;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

import io.rpcnet.CallerSnapshot;
import io.rpcnet.IncomingCall;
import io.rpcnet.InternalRpcContext;
import io.rpcnet.RpcContext;
import io.rpcnet.internal.context.CallerScope;
import io.rpcnet.internal.context.ThreadCaller;

/**
 * Converts between Kotlin's coroutines and Reactor. This is the only class that refers to
 * types of Kotlin. It is loaded when a suspend function is called or a flow is collected,
 * so applications without Kotlin do not need them.
 */
public final class Coroutines {

	private Coroutines() {
	}

	/**
	 * Call a suspend function as a coroutine. It starts on the thread that subscribes and
	 * continues on the thread that resumes it. It sees the Reactor context of its
	 * subscriber, and on each of its threads the thread-locals that are stored in this
	 * context.
	 * @param function a handle that takes all arguments of the Java method as an array
	 * @param arguments the arguments; the last one, the continuation, is set here
	 * @return the result of the function, empty for null. Cancelling it cancels the
	 * coroutine
	 */
	public static Mono<Object> call(MethodHandle function, @Nullable Object[] arguments) {
		CoroutineContext context = Dispatchers.getUnconfined().plus(threadLocals());
		return MonoKt.<Object>mono(context, (scope, continuation) -> invoke(function, arguments, continuation))
			.onErrorMap(Exceptions::unwrap);
	}

	private static CoroutineContext threadLocals() {
		return new CallElement().plus(new PropagationContextElement());
	}

	private static @Nullable Object invoke(MethodHandle function, @Nullable Object[] arguments,
			Continuation<?> continuation) {
		arguments[arguments.length - 1] = continuation;
		try {
			return (Object) function.invokeExact(arguments);
		}
		catch (Throwable ex) {
			throw UserCodeErrors.propagate(ex);
		}
	}

	/**
	 * Collect a flow in a coroutine that sees the Reactor context of its subscriber, and
	 * the thread-locals that are stored in this context. Spring's adapter passes the
	 * context through {@code flowOn}, which in kotlinx.coroutines 1.11.0 does not restore
	 * the thread-locals when the flow suspends.
	 * @param flow the {@code Flow}
	 * @return its items
	 * @see "kotlinx.coroutines, issue 4754"
	 */
	@SuppressWarnings("unchecked")
	static Flux<Object> collect(Object flow) {
		CoroutineContext threadLocals = threadLocals();
		return Flux.deferContextual((context) -> ReactiveFlowKt.asPublisher((Flow<Object>) flow,
				context.isEmpty() ? threadLocals : threadLocals.plus(new ReactorContext(context))));
	}

	/** Return the Reactor context of the coroutine that calls a suspend function. */
	public static ContextView reactorContext(@Nullable Object continuation) {
		ReactorContext reactor = (continuation instanceof Continuation<?> caller)
				? caller.getContext().get(ReactorContext.Key) : null;
		return (reactor != null) ? reactor.getContext() : Context.empty();
	}

	/**
	 * Suspend until a {@code Mono} has completed, and return its value.
	 * @param value the {@code Mono}; empty means null
	 * @param continuation the last argument of the Java method. Cancelling its coroutine
	 * cancels the {@code Mono}
	 * @return what the Java method must return: the value, or the marker for a suspended
	 * function
	 */
	@SuppressWarnings("unchecked")
	public static @Nullable Object await(Mono<Object> value, @Nullable Object continuation) {
		if (continuation == null) {
			throw new IllegalArgumentException("A suspend function needs a continuation");
		}
		return MonoKt.awaitSingleOrNull(value, (Continuation<Object>) continuation);
	}

	/**
	 * Suspend until a {@code Mono} has completed, and return no result.
	 * @param completion the {@code Mono}
	 * @param continuation the last argument of the Java method. Cancelling its coroutine
	 * cancels the {@code Mono}
	 * @return what the Java method must return: {@code Unit}, or the marker for a
	 * suspended function
	 */
	public static @Nullable Object awaitCompletion(Mono<Object> completion, @Nullable Object continuation) {
		return await(completion.thenReturn(Unit.INSTANCE), continuation);
	}

	/**
	 * Enters the scope of a fallback or an incoming call on each thread that resumes its
	 * coroutine. Spring's element would leave those values of the thread that the call
	 * lacks.
	 */
	private static final class CallElement extends AbstractCoroutineContextElement
			implements ThreadContextElement<RpcContext.@Nullable Scope> {

		private static final CoroutineContext.Key<CallElement> KEY = new CoroutineContext.Key<>() {
		};

		private CallElement() {
			super(KEY);
		}

		@Override
		public RpcContext.@Nullable Scope updateThreadContext(CoroutineContext context) {
			ReactorContext reactor = context.get(ReactorContext.Key);
			CallerSnapshot caller = (reactor != null) ? InternalRpcContext.writtenCaller(reactor.getContext()) : null;
			if (caller != null && caller.scope() != null) {
				return caller.scope().get();
			}
			RpcContext handled = (reactor != null) ? RpcContext.handled(reactor.getContext()) : null;
			IncomingCall call = (handled != null) ? InternalRpcContext.call(handled) : null;
			return (call != null) ? CallerScope.nest(call.enterQuietly(), ThreadCaller.claim(null)) : null;
		}

		@Override
		public void restoreThreadContext(CoroutineContext context, RpcContext.@Nullable Scope scope) {
			if (scope != null) {
				scope.close();
			}
		}

	}

}
