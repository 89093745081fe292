/**
 * Carries the context of a call between threads and nodes: its {@code RpcContext}, user,
 * trace, MDC and {@code RpcCallLocal} values.
 * <p>
 * All application code that runs for a call must see the context of that call, and of no
 * other. Thread-locals alone cannot guarantee this, because threads are shared, and a
 * thread that completes a future or a sink runs code of other callers. So the call holds
 * its context, and RpcNet sets the thread-locals each time it enters application code.
 *
 * <h2>Between threads and Reactor</h2>
 * <p>
 * Micrometer's context propagation defines which thread-locals belong to a context.
 * RpcNet registers {@link RpcContextAccessor}, {@link CallLocalAccessor} and
 * {@code log.MdcAccessor}. {@link ThreadLocals} copies all registered values, and
 * {@link DerivedContext} avoids building a Reactor context that no code reads.
 * {@code io.rpcnet.InternalRpcContext} gives the runtime access to the parts of
 * {@code RpcContext} that are not public API. {@link ReactorPropagation} reports whether
 * Reactor restores the thread-locals automatically.
 *
 * <h2>An incoming call</h2>
 * <ol>
 * <li>{@code server.ServerCall} holds the request's metadata and the authenticated
 * caller.</li>
 * <li>{@code server.CallLocalReceiver} lets {@link CallLocals} read the application's
 * values from the metadata, and writes them to the Reactor context.</li>
 * <li>{@code server.CallScope} sets the thread-locals around interceptors and the
 * handler, with {@link CallerContexts} for Spring Security. It hides the values that the
 * call lacks, and restores those of the thread afterwards.</li>
 * <li>{@code server.ScopedFlux} enters that scope for each signal of a stream.</li>
 * </ol>
 *
 * <h2>An outgoing call</h2>
 * <ol>
 * <li>{@link CallerResolver} finds the caller on whose behalf the call is made, as an
 * immutable {@code io.rpcnet.CallerSnapshot}: in the argument, in the subscriber's
 * context, or on the thread. {@link CallerLookup} asks it for each subscription.</li>
 * <li>{@link ThreadCaller} reads the caller of the thread, and lets {@link SharedResults}
 * search the stack for a callback that another caller may have triggered. If there is
 * one, or if the code has lost its caller, the snapshot has an
 * {@code io.rpcnet.CallerDoubt}. The resolver then fails a call that needs the caller.
 * {@link BorrowedCallerAccessor} passes that doubt on to the copies that context
 * propagation makes in such a callback.</li>
 * <li>{@link CallerScope} gives that caller's thread-locals to interceptors, the fallback
 * and the function of a broadcast. It also writes the caller to their Reactor context,
 * where it takes the place of the thread.</li>
 * <li>{@code client.ClientCall} inherits that caller's request id, and its deadline
 * unless the work must finish, as in a {@link DetachedTask}.
 * {@code credentials.TokenRelay} supplies that caller's token, and {@link CallLocals}
 * writes its values to the metadata.</li>
 * <li>{@code client.AttemptTokens} adapts the token to the node of each attempt.</li>
 * </ol>
 *
 * <h2>The result of an outgoing call</h2>
 * <p>
 * A result arrives on an event loop, and several callers may share it. The code that
 * receives it therefore does not inherit the context of the call. The classes are in
 * {@code client.result}:
 * <ul>
 * <li>{@code ContextualFuture} runs each stage in the {@code CallerScope} in which that
 * stage was attached. {@code FutureThreads} completes the future, so that stages may
 * block.</li>
 * <li>{@code ResultSubscriber} gives a handler's subscriber only the MDC keys. It also
 * marks the thread, so that further calls fail instead of becoming anonymous.</li>
 * </ul>
 * <p>
 * {@code CallIdentityTests} checks the rule with two overlapping users, and
 * {@code CallerTableTests} records the caller of a call for each place that can make it.
 */
@NullMarked
package io.rpcnet.internal.context;

import org.jspecify.annotations.NullMarked;
