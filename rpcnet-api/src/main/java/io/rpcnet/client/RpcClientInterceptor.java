package io.rpcnet.client;

import java.lang.reflect.Method;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;

import io.rpcnet.RpcContext;
import io.rpcnet.cluster.Node;

/**
 * Intercepts every call of the typed clients, for example to measure, to log, to add
 * metadata or to retry. Declare it as a bean. {@code @Order} sets the order, the first is
 * the outermost. Without interceptors, calls cost nothing more.
 * <p>
 * Called on the thread that calls or subscribes, and must not block.
 *
 * <pre class="code">
 * Flux&lt;Object&gt; intercept(Call call, Chain chain) {
 *     return chain.proceed(call.context().mutate().metadata("text/x.shop.tenant", tenant()).build());
 * }
 * </pre>
 *
 * @since 0.1.0
 */
@FunctionalInterface
public interface RpcClientInterceptor {

	/**
	 * Intercept a call. It is sent only if the interceptor proceeds with the chain.
	 * @param call the call
	 * @param chain the next interceptor, or the sending of the call
	 * @return the results: at most one for a method with one result, none for a void or
	 * oneway method
	 */
	Flux<Object> intercept(Call call, Chain chain);

	/** A call that is about to be sent. */
	interface Call {

		/**
		 * Return the route.
		 * @return {@code Contract.method}
		 */
		String route();

		/**
		 * Return the version of the contract.
		 * @return the version, from 1
		 */
		int version();

		/**
		 * Return the Java method of the contract, for example to read its annotations.
		 * @return the method
		 */
		Method method();

		/**
		 * Return the request id, the deadline, the required tags and the metadata of the
		 * call.
		 * @return the context, always with a request id
		 */
		RpcContext context();

		/**
		 * Return the node that the call was last sent to.
		 * @return the node, or null before one is chosen
		 */
		@Nullable Node node();

	}

	/** The next interceptor, or after the last one the sending of the call. */
	@FunctionalInterface
	interface Chain {

		/**
		 * Proceed with the call. Nothing is sent before the results are subscribed to.
		 * Each subscription sends the call again.
		 * @param context the context of the call, changed or not
		 * @return the results; they fail with an {@link io.rpcnet.RpcException}, except
		 * that the failure of a stream which the caller sends is passed on unchanged
		 */
		Flux<Object> proceed(RpcContext context);

	}

}
