package io.rpcnet.service;

import java.lang.reflect.Method;

import reactor.core.publisher.Flux;

import io.rpcnet.RpcContext;

/**
 * Intercepts every call that this node handles, for example to record metrics, log,
 * reject the call or add context. Declare it as a bean. {@code @Order} sets the order,
 * and the first interceptor is the outermost. There is no overhead if no interceptors are
 * declared.
 * <p>
 * Interceptors run on the connection's event loop, after the route is resolved and before
 * the payload is decoded. They must not block. They see the {@code RpcContext}, the
 * security context and the MDC keys of the call on their thread.
 *
 * <pre class="code">
 * Flux&lt;Object&gt; intercept(Call call, Chain chain) {
 *     return chain.proceed().doOnError(RpcException.class, (ex) -&gt; count(call.route(), ex.status()));
 * }
 * </pre>
 *
 * @since 0.1.0
 */
@FunctionalInterface
public interface RpcServerInterceptor {

	/**
	 * Intercept a call. The interceptor can invoke the handler or respond without it.
	 * @param call the call
	 * @param chain the remaining interceptors and the handler
	 * @return the results: at most one for a method with a single result, none for a void
	 * or oneway method. Values in its Reactor context ({@code contextWrite}) reach the
	 * handler, also as thread-locals if they have a {@code ThreadLocalAccessor}
	 */
	Flux<Object> intercept(Call call, Chain chain);

	/**
	 * An incoming call.
	 */
	interface Call {

		/**
		 * Return the route.
		 * @return {@code Contract.method}
		 */
		String route();

		/**
		 * Return the version of the called contract.
		 * @return the version, starting at 1
		 */
		int version();

		/**
		 * Return the contract's method, with its annotations.
		 * @return the method
		 */
		Method method();

		/**
		 * Return the caller, the request ID, the deadline and the metadata of the call.
		 * @return the context that the handler receives
		 */
		RpcContext context();

	}

	/**
	 * The remaining interceptors and the handler.
	 */
	@FunctionalInterface
	interface Chain {

		/**
		 * Call the next interceptor, or the handler. Nothing happens until the results
		 * are subscribed to. Only one subscription is allowed.
		 * @return the results. They fail only with an {@link io.rpcnet.RpcException},
		 * whose status the caller receives
		 */
		Flux<Object> proceed();

	}

}
