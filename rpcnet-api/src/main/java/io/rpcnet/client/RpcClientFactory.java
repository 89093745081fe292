package io.rpcnet.client;

/**
 * Creates typed clients.
 *
 * @since 0.1.0
 */
public interface RpcClientFactory {

	/**
	 * Return a client of a contract. It is thread-safe and cheap to keep. All clients
	 * share the connections of this application, which are opened before the first call.
	 * <p>
	 * A method that returns {@code Mono} or {@code Flux} sends the call when it is
	 * subscribed to. Any other method blocks until the response is there, and throws
	 * {@link IllegalStateException} on a thread that must not block, such as an event
	 * loop.
	 * <p>
	 * A call goes to a connected node that exports the contract and has the required
	 * tags: those of the call, of {@link RpcClient} or of
	 * {@code rpcnet.client.contracts}. Among these, nodes that answer soon are preferred,
	 * and each gets the share of calls that its weight asks for. Without such a node, the
	 * call waits for {@code rpcnet.client.wait-for-worker} and then fails with
	 * UNAVAILABLE, or with UNIMPLEMENTED when no member exports the contract. If
	 * {@code rpcnet.client.contracts} sets addresses for the contract, calls go only
	 * there.
	 * <p>
	 * Default methods of the interface run locally. The client is not a bean, so
	 * annotations such as {@code @Cacheable} or {@code @Retryable} have no effect on it.
	 * @param <T> the contract
	 * @param contract the contract's interface
	 * @return the client
	 * @throws org.springframework.boot.diagnostics.FailureAnalyzedException if a method's
	 * signature cannot be called remotely
	 */
	<T> T create(Class<T> contract);

}
