package io.rpcnet;

import java.net.SocketAddress;
import java.util.Map;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

/**
 * Gives the runtime access to the package-private parts of {@link RpcContext}: it creates
 * the context of an incoming call, sets exact deadlines, and binds the context and its
 * MDC keys to threads. Not for applications.
 *
 * @since 0.1.0
 */
@Internal
public final class InternalRpcContext {

	/**
	 * The key under which Micrometer propagates Spring Security's thread-local context.
	 * The key of the reactive context is the class of this name.
	 */
	public static final String SECURITY_KEY = "org.springframework.security.core.context.SecurityContext";

	/** The key under which Micrometer propagates the current observation. */
	public static final String OBSERVATION_KEY = "micrometer.observation";

	private InternalRpcContext() {
	}

	/**
	 * Create the context of an incoming call.
	 * @param labels the keys that are in the MDC wherever the context is current
	 * @param requestId the request ID that the client and the server log
	 * @param metadata the application's own metadata entries
	 * @param peer the address of the caller
	 * @param identity the identity of the caller, or null when callers are not
	 * authenticated
	 * @param limited whether the call has a deadline
	 * @param deadlineNanos the deadline, in nanoseconds of {@code System.nanoTime()}
	 * @return the context
	 */
	public static RpcContext incoming(CallLabels labels, String requestId, Map<String, String> metadata,
			SocketAddress peer, @Nullable CallIdentity identity, boolean limited, long deadlineNanos) {
		return new RpcContext(requestId, Map.of(), Map.copyOf(metadata), null, peer, labels, identity, limited,
				deadlineNanos, null, false);
	}

	/**
	 * Return the labels of the incoming call that a context belongs to.
	 * @param context the context
	 * @return the labels, or null when the context belongs to no incoming call
	 */
	public static @Nullable CallLabels labels(RpcContext context) {
		RpcContext handled = RpcContext.handled(context);
		return (handled != null) ? handled.labels() : null;
	}

	/**
	 * Return the caller on whose behalf a context makes calls.
	 * @param context any context, or null
	 * @return the caller that it names, or in whose code it has become current; otherwise
	 * null
	 */
	public static @Nullable CallerSnapshot caller(@Nullable RpcContext context) {
		return (context != null) ? context.caller() : null;
	}

	/**
	 * Return whether a context names a caller.
	 * @param context any context, or null
	 * @return whether it is that of an incoming call, is captured, or is derived from one
	 * of these
	 */
	public static boolean namesCaller(@Nullable RpcContext context) {
		return context != null && context.namesCaller();
	}

	/**
	 * Return the caller of a Reactor context. Context propagation never takes this value
	 * from a thread.
	 * @param reactor the Reactor context
	 * @return the caller that was written last, or null
	 */
	public static @Nullable CallerSnapshot writtenCaller(ContextView reactor) {
		return RpcContext.written(reactor);
	}

	/**
	 * Write the caller of a Reactor context.
	 * @param caller the caller
	 * @param reactor the Reactor context
	 * @return the Reactor context with the caller
	 */
	public static Context writeCaller(CallerSnapshot caller, Context reactor) {
		return RpcContext.write(caller, reactor);
	}

	/**
	 * Return the options of a context, as they are current in the code of a caller.
	 * @param options any context
	 * @param caller the caller, or null for none
	 * @return the options
	 */
	public static RpcContext within(RpcContext options, @Nullable CallerSnapshot caller) {
		return options.within(caller);
	}

	/**
	 * Return whether this thread is in the scope of another call, from {@link #enter}.
	 * @param call the context of an incoming call
	 * @return whether another call has set the values of this thread
	 */
	public static boolean hasEnteredOtherThan(RpcContext call) {
		CallThread thread = CallThread.find();
		return thread != null && thread.isInOtherThan(call.incoming());
	}

	/**
	 * Set what an incoming call has received.
	 * @param call the context of the call
	 * @param caller its caller, with the values
	 */
	public static void setCaller(RpcContext call, CallerSnapshot caller) {
		call.caller(caller);
	}

	/**
	 * Return the caller from which this thread got its {@link RpcCallLocal} values.
	 * @return the caller, or null if it got none
	 */
	public static @Nullable CallerSnapshot valuesOwner() {
		CallThread thread = CallThread.find();
		return (thread != null) ? thread.valuesOwner() : null;
	}

	/**
	 * Set the caller from which this thread got its {@link RpcCallLocal} values.
	 * @param owner the caller, or null for none
	 */
	public static void setValuesOwner(@Nullable CallerSnapshot owner) {
		CallThread thread = (owner != null) ? CallThread.current() : CallThread.find();
		if (thread != null) {
			thread.setValuesOwner(owner);
		}
	}

	/**
	 * Make a context current on this thread, and change nothing else.
	 * @param context the context
	 * @return the scope, to be closed on the same thread
	 */
	public static RpcContext.Scope replaceCurrent(RpcContext context) {
		return context.replaceCurrent();
	}

	/**
	 * Return the metadata that a context has inherited from an incoming call.
	 * @param context any context
	 * @return the entries that the call has arrived with; empty for other contexts
	 */
	public static Map<String, String> incomingMetadata(RpcContext context) {
		return (context.peer() != null) ? context.incoming().metadata() : Map.of();
	}

	/**
	 * Return a copy of a context with other metadata.
	 * @param context the context
	 * @param entries the metadata, which is not copied
	 * @return the copy
	 */
	public static RpcContext withMetadata(RpcContext context, Map<String, String> entries) {
		return context.withMetadata(entries);
	}

	/**
	 * Set an exact deadline.
	 * @param context the builder of the context
	 * @param nanos the deadline, in nanoseconds of {@code System.nanoTime()}
	 */
	public static void setDeadline(RpcContext.Builder context, long nanos) {
		context.deadline(nanos);
	}

	/**
	 * Return whether a context has a given deadline.
	 * @param context the context
	 * @param nanos the deadline, in nanoseconds of {@code System.nanoTime()}
	 * @return whether it has exactly this deadline
	 */
	public static boolean hasDeadline(RpcContext context, long nanos) {
		return context.isLimitedTo(nanos);
	}

	/**
	 * Return whether the deadline of a context, if any, is that of an incoming call.
	 * @param context any context
	 * @return false if the application has chosen the deadline
	 */
	public static boolean inheritsDeadline(RpcContext context) {
		return context.inheritsDeadline();
	}

	/**
	 * Remove the deadline of an incoming call whose handler responded in time. Work that
	 * the handler has passed to other threads may then take longer.
	 * @param call the context of the call
	 */
	public static void liftDeadline(RpcContext call) {
		call.markResponded();
	}

	/**
	 * Record that a handler commits, so that its further calls inherit no deadline.
	 * @param call the context of the call, or one derived from it
	 */
	public static void markCommitted(RpcContext call) {
		call.markCommitted();
	}

	/**
	 * Return whether calls with a context inherit no deadline from an incoming call.
	 * @param context any context, or null
	 * @return whether the context was detached from it, or the handler has committed
	 */
	public static boolean isDetached(@Nullable RpcContext context) {
		return context != null && context.isDetached();
	}

	/**
	 * Link the context of an incoming call to that call.
	 * @param context the context
	 * @param call the call, or null when it has ended
	 */
	public static void link(RpcContext context, @Nullable IncomingCall call) {
		context.call(call);
	}

	/**
	 * Return the call that a context is linked to.
	 * @param context the context of an incoming call
	 * @return the call, or null if it has ended
	 */
	public static @Nullable IncomingCall call(RpcContext context) {
		return context.call();
	}

	/**
	 * Mark an incoming call as cancelled.
	 * @param call the context of the call
	 */
	public static void cancel(RpcContext call) {
		call.cancel();
	}

	/**
	 * Make the context of an incoming call current on this thread.
	 * @param call the context
	 * @param keepsMdc whether the keys in the thread's MDC belong to the call. Otherwise,
	 * they are hidden
	 * @return the scope, to be closed on the same thread; it restores the previous
	 * context and the whole MDC
	 */
	public static RpcContext.Scope enter(RpcContext call, boolean keepsMdc) {
		return CallThread.current().handle(call, keepsMdc);
	}

	/**
	 * Return whether this thread is in the scope of a call, from {@link #enter}, and no
	 * other code has replaced its context since.
	 * @param call the context of the call, or one derived from it
	 * @return whether the thread's values are those of the call
	 */
	public static boolean isEntered(RpcContext call) {
		CallThread thread = CallThread.find();
		return thread != null && thread.isIn(call.incoming());
	}

	/**
	 * Put the keys of an incoming call into this thread's MDC again.
	 * @param call the context of the call, which this thread has entered
	 */
	public static void renewMdc(RpcContext call) {
		call.putKeys();
	}

	/**
	 * Return whether a scope has no previous context to restore, because its thread
	 * handles one call after the other, as an event loop does.
	 * @param scope the scope of a call, from {@link #enter}
	 * @return whether no context remains on the thread between calls
	 */
	public static boolean isOutermost(RpcContext.Scope scope) {
		return scope instanceof CallThread;
	}

	/**
	 * Make a context current on this thread until another context replaces it.
	 * @param context the context, or null for none
	 */
	public static void setCurrent(@Nullable RpcContext context) {
		RpcContext.restore(context);
	}

	/**
	 * Let other threads see which call this thread handles.
	 * @return supplies the context that is current on this thread, or null; the value may
	 * be slightly out of date
	 */
	public static Supplier<@Nullable RpcContext> observeThread() {
		CallThread thread = CallThread.permanent();
		return thread::context;
	}

	/**
	 * Put the keys of an incoming call into this thread's MDC, unless the thread already
	 * handles a call.
	 * @param call the context of the call
	 * @return the scope, to be closed on the same thread, or null when nothing was
	 * changed
	 */
	public static RpcContext.@Nullable Scope putMdc(RpcContext call) {
		if (call.labels() == null || RpcContext.handled() != null) {
			return null;
		}
		RpcContext.Scope mdc = CallLabels.saveMdc();
		RpcContext before = logged();
		CallThread.current().setLogged(call);
		call.putKeys();
		return () -> {
			mdc.close();
			CallThread.current().setLogged(before);
		};
	}

	/**
	 * Return whether this thread's MDC has the keys of a call, because the thread handles
	 * the call or runs one of its tasks.
	 * @return whether the MDC has the keys of a call
	 */
	public static boolean hasMdc() {
		return RpcContext.handled() != null || logged() != null;
	}

	private static @Nullable RpcContext logged() {
		CallThread thread = CallThread.find();
		return (thread != null) ? thread.logged() : null;
	}

	/**
	 * Declare that this thread only handles calls, one after the other. A call then has
	 * nothing to restore when it ends, which is cheaper.
	 * @param exclusive whether it does; set to false before the thread does anything else
	 */
	public static void setExclusive(boolean exclusive) {
		CallThread.current().setExclusive(exclusive);
	}

	/**
	 * Let a task log with the MDC keys of the current call when another thread runs it.
	 * The rest of the context is not propagated, because the task may outlive the call.
	 * If the task dies of an {@link Error}, the call fails instead of waiting for it.
	 * @param task the task
	 * @return the task to run, which is the given task if this thread handles no call
	 */
	public static Runnable propagateMdc(Runnable task) {
		RpcContext handled = RpcContext.handled();
		RpcContext call = (handled != null) ? handled : logged();
		return (call != null && call.labels() != null) ? () -> runWithMdc(task, call) : task;
	}

	@SuppressWarnings("try")
	private static void runWithMdc(Runnable task, RpcContext context) {
		try (RpcContext.Scope mdc = hasMdc() ? null : putMdc(context)) {
			task.run();
		}
		catch (Throwable ex) {
			IncomingCall call = context.call();
			if (call != null) {
				call.failIfFatal(ex);
			}
			throw ex;
		}
	}

}
