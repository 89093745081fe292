package io.rpcnet.client;

/**
 * Creates typed clients.
 *
 * @since 0.1.0
 */
public interface RpcClientFactory {

	/**
	 * Return a typed client for a contract. The client is thread-safe and lightweight.
	 * All clients share the connections of this application, which are opened before the
	 * first call.
	 * <p>
	 * A method that returns {@code Mono} or {@code Flux} sends the call when it is
	 * subscribed to. A method that returns a future has started the call when it returns,
	 * and later changes to its arguments do not reach the call, even if it is retried.
	 * Any other method blocks until the response arrives. It sends nothing if its thread
	 * is already interrupted, and throws {@link IllegalStateException} on a thread that
	 * must not block, such as an event loop.
	 * <p>
	 * A future completes on a separate thread, where dependent stages may block. Each
	 * stage runs in the context that was current when it was attached, so a call in
	 * {@code thenCompose} keeps the token, request ID, deadline and trace, even if
	 * several callers share the future. The shared call itself keeps the token and
	 * deadline of the caller that made it. Any other future, such as one from
	 * {@code allOf} or {@code completedFuture}, does not keep the context. If a stage
	 * completes such a future or a sink, the calls of its dependents do not inherit the
	 * stage's context.
	 * <p>
	 * A call goes to a connected node that exports the contract and has the required
	 * tags: those of the call, of {@link RpcClient} or of {@code
	 * rpcnet.client.contracts}. Among these nodes, those with low latency are preferred,
	 * and each receives a share of calls according to its weight. If no eligible node is
	 * available, the call waits for {@code rpcnet.client.wait-for-worker} and then fails
	 * with UNAVAILABLE, or with UNIMPLEMENTED when no member exports the contract. If
	 * {@code rpcnet.client.contracts} sets addresses for the contract, calls go only to
	 * those addresses. A contract with such properties must be imported.
	 * <p>
	 * Default methods of the interface run locally. The client is not a bean, so
	 * annotations such as {@code @Cacheable} or {@code @Retryable} have no effect on it.
	 * @param <T> the contract type
	 * @param contract the contract's interface
	 * @return the client
	 * @throws org.springframework.boot.diagnostics.FailureAnalyzedException if a method's
	 * signature cannot be called remotely
	 */
	<T> T create(Class<T> contract);

}
