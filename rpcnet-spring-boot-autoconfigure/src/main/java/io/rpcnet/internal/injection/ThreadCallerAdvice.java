package io.rpcnet.internal.injection;

import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;

import io.rpcnet.RpcContext;
import io.rpcnet.internal.client.ClientInvoker;
import io.rpcnet.internal.client.ClientMethod;
import io.rpcnet.internal.client.context.CallerScope;
import io.rpcnet.internal.proxy.ClientHandler;

/**
 * The innermost advice of a typed client. For a blocking or future method, outer advice
 * may proceed on another thread, as a retry or a bulkhead does. If that thread has no
 * caller, this gives it the last known caller of the invocation. In explicit mode, it
 * only warns.
 */
record ThreadCallerAdvice(ClientHandler client) implements MethodInterceptor {

	/** The key of an attribute that the clones of an invocation share. */
	private static final String LAST_CALLER = ThreadCaller.class.getName();

	/** Record the caller of this thread, before other advice runs. */
	static void remember(MethodInvocation invocation, ClientMethod method) {
		if (dependsOnThread(method, invocation) && invocation instanceof ProxyMethodInvocation shared) {
			shared.setUserAttribute(LAST_CALLER,
					ThreadCaller.of(method, ClientInvoker.checkCallback(method, invocation.getArguments())));
		}
	}

	private static boolean dependsOnThread(ClientMethod method, MethodInvocation invocation) {
		return !method.contractMethod().result().style().isReactive() && method.sendsCaller()
				&& !(method.callers().isExplicit() && method.namesCaller(invocation.getArguments()));
	}

	@Override
	public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
		ClientMethod method = this.client.find(invocation.getMethod());
		if (method == null || !dependsOnThread(method, invocation)
				|| !(invocation instanceof ProxyMethodInvocation shared)) {
			return invocation.proceed();
		}
		ThreadCaller current = ThreadCaller.of(method, CallerScope.isInSharedCallback());
		if (shared.getUserAttribute(LAST_CALLER) instanceof ThreadCaller last && last.thread() != current.thread()
				&& current.scope().caller().isAnonymous()) {
			if (!method.callers().isExplicit()) {
				return last.scope().call(invocation::proceed);
			}
			if (!last.scope().caller().isAnonymous()) {
				method.warnings().warnOfMovedCall(method.contractMethod().route());
			}
		}
		shared.setUserAttribute(LAST_CALLER, current);
		return invocation.proceed();
	}

	private record ThreadCaller(Thread thread, CallerScope scope) {

		@SuppressWarnings("try")
		static ThreadCaller of(ClientMethod method, boolean inSharedCallback) {
			try (RpcContext.Scope hidden = inSharedCallback ? CallerScope.hide() : null) {
				return new ThreadCaller(Thread.currentThread(),
						CallerScope.ofThread(method.callers(), null, method.tracer()));
			}
		}

	}

}
