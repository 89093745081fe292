package io.rpcnet;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Configures how a contract method is called.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface RpcMethod {

	/**
	 * Return the method's name in its route. Overloaded methods need different names. One
	 * of them can keep its Java name, so that adding an overload changes no route.
	 * Configuration properties, access rules, metrics, HTTP paths, OpenAPI and the CLI
	 * all use this name.
	 * <p>
	 * The name consists of ASCII letters, digits and {@code _}, and begins with a letter.
	 * It must differ from the contract's other names in more than case and underscores,
	 * which the keys of properties ignore. A method that redeclares another one does not
	 * inherit its name.
	 * @return the name, or empty for the name of the Java method
	 */
	String name() default "";

	/**
	 * Return whether calling the method twice has the same effect as calling it once.
	 * Calls to an idempotent method can be retried even if they may have been executed,
	 * for example after a lost connection.
	 * @return whether the method is idempotent
	 * @see RpcException#isRetryable()
	 */
	boolean idempotent() default false;

	/**
	 * Return whether the method returns without waiting for a response (fire-and-forget).
	 * It must return {@code void}, {@code Mono<Void>} or {@code CompletableFuture<Void>},
	 * which completes when the call is handed to a connection. A {@code void} method
	 * blocks until then, so it cannot be called on an event loop.
	 * <p>
	 * The node answers when the handler starts. Until then, the client keeps the encoded
	 * arguments, and retries the call whenever a node has no capacity or stops, or none
	 * is left. The call of a broadcast stays on its node. A method may have 1,000
	 * unanswered calls, with 16 MB or at most 1/32 of the heap. A further call waits
	 * within its timeout, and then fails with {@link RpcStatus#UNAVAILABLE} without being
	 * sent. Cancelling has no effect once a call has been sent.
	 * <p>
	 * A call that has been sent runs to its end, however long it waits, unless a timeout
	 * is set for the call or its method. Any other timeout limits only the time until the
	 * method returns. The server logs a warning if a timeout or a drain stops the
	 * handler, or if the handler fails.
	 * <p>
	 * A node that drops a call logs a warning, at most every ten seconds for each status,
	 * and counts the call in {@code rpc.oneway.dropped} with one of these {@code side}
	 * tags:
	 * <ul>
	 * <li>{@code client}: the call failed after its method had returned. It was
	 * unauthorized, unreadable, too large or over a quota, no node has the method, or its
	 * own deadline passed. A call that finds no node within its timeout is also dropped,
	 * but only to make way for a waiting call with other tags. With the status
	 * {@code ABORTED}, the connection was lost, and the handler may still run.</li>
	 * <li>{@code forward}: a director could not pass on a call whose sender waits for no
	 * answer, such as RSocket's REQUEST_FNF.</li>
	 * <li>{@code server}: such a call was rejected or cut off by a drain, or Bean
	 * Validation or method security rejected a call after its answer.</li>
	 * </ul>
	 * <p>
	 * The warnings begin with "Interrupted the handler of a one-way call" and "Dropped a
	 * one-way call". If some were suppressed, the node logs the total within ten seconds,
	 * or when it shuts down.
	 * @return whether the call is one-way
	 */
	boolean oneway() default false;

	/**
	 * Return the timeout of a call, such as {@code 500ms}, {@code 5s} or an ISO-8601
	 * duration. For a stream, it covers the time until the last item. When it expires,
	 * the call is cancelled on both sides and fails with
	 * {@link RpcStatus#DEADLINE_EXCEEDED}.
	 * <p>
	 * The timeout of a stream starts at the subscription, even if the subscriber has not
	 * requested an item yet.
	 * <p>
	 * For an upload, which has a stream parameter and one result, this timeout covers the
	 * whole transfer. That of the client or the contract instead restarts with each item
	 * that the caller sends, so the handler has that time to process the items that it
	 * has already received.
	 * <p>
	 * With {@code none}, the method has no timeout, as a quiet subscription needs. The
	 * timeouts of the client and the contract then do not apply. The method's own
	 * property, the deadline of a call and an inherited deadline still do.
	 * @return the timeout, or empty for {@code rpcnet.client.timeout}, which for a stream
	 * covers only the time until the first item
	 */
	String timeout() default "";

}
