package io.rpcnet.client;

/**
 * Where an outgoing call finds the caller on whose behalf it is made: the token to relay,
 * and the values of {@link io.rpcnet.RpcCallLocal} beans.
 * <p>
 * A blocking, future or suspend method resolves its caller when it is invoked, and a
 * publisher or a broadcast once for each subscription. The first of these is the caller:
 * <ol>
 * <li>the context argument, if it is {@linkplain io.rpcnet.RpcContext#capture()
 * captured}, that of a handler, or derived from one of these</li>
 * <li>the caller in the subscriber's Reactor context, or in the {@code ReactorContext} of
 * a coroutine. What a handler, WebFlux or {@link io.rpcnet.RpcContext#putInto} has
 * written wins over what was copied from a thread</li>
 * <li>the thread, if it is the call's own</li>
 * </ol>
 * A thread is not the call's own in a callback that another caller may have triggered:
 * <ul>
 * <li>a stage of a plain {@code CompletableFuture} that runs because the future
 * completes, or on an executor</li>
 * <li>a subscriber of a Reactor sink, or of {@code create}, {@code cache} or
 * {@code share}, unless it gets a value that was cached before</li>
 * <li>a subscriber of a Reactor pool, such as that of R2DBC, a listener of a Guava
 * future, a fork-join task that runs while another waits, or an unconfined coroutine that
 * another one resumes. Spring's suspend controllers are unconfined, so call suspend
 * methods there</li>
 * <li>a repeated attempt of a future that Resilience4j retries, unless its scheduler
 * propagates context with Micrometer. Once such attempts have had a caller, those without
 * one also fail</li>
 * <li>a task or a Reactor context to which Micrometer has copied the thread-locals of
 * such a callback</li>
 * </ul>
 * There, a call that would send the thread's token or values fails with an
 * {@link IllegalStateException}, unless {@link io.rpcnet.RpcContext#makeCurrent()} names
 * its caller. A call also fails if it finds no caller, but runs in the completion of a
 * call that had one, or if its publisher was created or first subscribed to on a thread
 * that had one. Any other call without a caller is anonymous. With Spring Security's
 * {@code MODE_INHERITABLETHREADLOCAL}, only the user of a request, a handler or a task
 * that propagates context is trusted.
 * <p>
 * The token, the values, the trace, the inherited deadline and the request ID of all
 * attempts come from the caller, also if advice such as {@code @Retryable} repeats the
 * call. A fallback and the function of a broadcast run with its thread-locals. So do
 * client interceptors, if the call relays a token, sends values or has a fallback. A
 * stage of a typed client's future keeps the caller that has attached it.
 *
 * @since 0.1.0
 */
public enum RelayFrom {

	/**
	 * In a context, and otherwise on the thread that makes the call. Like Spring
	 * Security, RpcNet cannot recognize another user's callback in a list that the
	 * application or another library manages.
	 */
	THREAD,

	/**
	 * Only in a context that the application passes on, and never on the thread:
	 * <ul>
	 * <li>an {@link io.rpcnet.RpcContext} argument that is the context of an incoming
	 * call, is derived from one, or comes from
	 * {@link io.rpcnet.RpcContext#capture()}</li>
	 * <li>the Reactor context of a handler, or that of a request on WebFlux as its
	 * filters have left it</li>
	 * <li>a Reactor context written with {@link io.rpcnet.RpcContext#putInto}</li>
	 * </ul>
	 * If only the thread has a token or a value, the call fails with an
	 * {@link IllegalStateException}. If nothing has one, the call is anonymous.
	 */
	EXPLICIT

}
