package io.rpcnet.service;

import java.lang.reflect.Method;

import reactor.core.publisher.Flux;

import io.rpcnet.RpcContext;

/**
 * Intercepts every call that this node answers, to measure, log or refuse it, or to add
 * context. All beans of this type take part in their order ({@code @Order}), the first
 * one outermost. Without any, calls cost nothing more.
 * <p>
 * Called on the connection's event loop, after the route is found and before the payload
 * is decoded: must not block.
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
	 * Answer a call, with or without calling the handler.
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
		 * @return the version, from 1
		 */
		int version();

		/**
		 * Return the contract's method, with its annotations.
		 * @return the method
		 */
		Method method();

		/**
		 * Return the caller, the request id, the deadline and the metadata of the call.
		 * @return the context that the handler gets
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
		 * are subscribed to, which is allowed once.
		 * @return the results. They fail only with an {@link io.rpcnet.RpcException},
		 * whose status the caller receives
		 */
		Flux<Object> proceed();

	}

}
