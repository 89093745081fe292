package io.rpcnet.client;

/**
 * Responds in place of a service that cannot. Declare at most one bean for each contract.
 *
 * <pre class="code">
 * &#064;Bean
 * RpcFallback&lt;Stock&gt; stockFallback() {
 *     return (cause) -&gt; (article) -&gt; 0;
 * }
 * </pre>
 *
 * A fallback applies after all retries and interceptors, if a call has failed with:
 * <ul>
 * <li>{@code UNAVAILABLE}, {@code UNIMPLEMENTED}, {@code RESOURCE_EXHAUSTED},
 * {@code DEADLINE_EXCEEDED}, {@code ABORTED} or {@code INTERNAL}, unless its arguments
 * are too large or cannot be serialized</li>
 * <li>an exception with which Resilience4j or Sentinel rejects a call in an interceptor,
 * as an open circuit breaker does, or a {@code TimeoutException}</li>
 * </ul>
 * It never applies to business errors, other statuses, broadcasts, a stream that has
 * emitted an item, or a call that has begun to send a stream argument. If an argument is
 * a file that is readable only once, such as an {@code InputStreamResource}, the fallback
 * gets a copy. There is no copy, and so no fallback, while the file is being read, or
 * once a file inside another value, such as a record, a list or an {@code Optional}, was
 * read. Files are read after the interceptors, and before a node is selected. The failed
 * call may have been executed. The logger of this interface warns about the cause, at
 * most every ten seconds for each contract.
 * <p>
 * A fallback has the user, the call-local values, the trace and any deadline of the
 * {@linkplain RelayFrom caller} of the failed call. It may block only for a blocking or
 * future method. The caller receives any exception that it throws.
 *
 * @param <T> the contract
 * @since 0.1.0
 */
@FunctionalInterface
public interface RpcFallback<T> {

	/**
	 * Return the object on which the failed call is repeated, with the same arguments.
	 * @param cause the exception that the caller would otherwise receive
	 * @return an implementation of the contract
	 */
	T create(Throwable cause);

}
