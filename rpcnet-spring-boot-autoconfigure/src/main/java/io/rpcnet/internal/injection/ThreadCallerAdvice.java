package io.rpcnet.internal.injection;

import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import reactor.util.context.Context;

import io.rpcnet.CallerSnapshot;
import io.rpcnet.internal.client.ClientMethod;
import io.rpcnet.internal.context.CallerScope;
import io.rpcnet.internal.proxy.ClientHandler;

/**
 * The innermost advice of a typed client. For a blocking or future method, outer advice
 * may proceed on another thread or in a callback, as a retry or a bulkhead does. The call
 * then keeps the last known caller of the invocation, unless the advice has set one.
 */
record ThreadCallerAdvice(ClientHandler client) implements MethodInterceptor {

	/** The key of an attribute that the clones of an invocation share. */
	private static final String LAST_CALLER = LastCaller.class.getName();

	/**
	 * Record the caller of this thread, before other advice runs.
	 * @return the caller, or null if the call sends nothing of it
	 */
	static @Nullable CallerSnapshot remember(MethodInvocation invocation, ClientMethod method) {
		if (!method.sendsCaller() || !(invocation instanceof ProxyMethodInvocation shared)) {
			return null;
		}
		return remember(shared, method, ofThread(method)).caller();
	}

	private static CallerScope remember(ProxyMethodInvocation invocation, ClientMethod method, CallerSnapshot caller) {
		CallerScope scope = method.scope(caller, Context.empty());
		invocation.setUserAttribute(LAST_CALLER, new LastCaller(Thread.currentThread(), scope));
		return scope;
	}

	private static CallerSnapshot ofThread(ClientMethod method) {
		return method.callers().resolve(null, Context.empty(), null, true);
	}

	@Override
	public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
		ClientMethod method = this.client.find(invocation.getMethod());
		if (method == null || !(invocation instanceof ProxyMethodInvocation shared)
				|| !(shared.getUserAttribute(LAST_CALLER) instanceof LastCaller last)) {
			return invocation.proceed();
		}
		// A task that propagates context would make an unknown caller look like its own
		CallerSnapshot current = (last.scope().caller().doubt() == null) ? ofThread(method) : null;
		if (current == null || current.doubt() != null
				|| (current.isEmpty() && last.thread() != Thread.currentThread())) {
			return last.scope().call(invocation::proceed);
		}
		return remember(shared, method, current).callHere(invocation::proceed);
	}

	private record LastCaller(Thread thread, CallerScope scope) {

	}

}
