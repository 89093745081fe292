package io.rpcnet;

import java.net.SocketAddress;
import java.util.Map;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/**
 * The MDC keys of a call, besides its request id. All calls of one method over one
 * connection share them.
 *
 * @param service the contract's name
 * @param method the method's name
 * @param peer the address of the other side, or null when it is unknown
 * @param worker the label of the node that answers, or null when it is unknown
 * @since 0.1.0
 */
@Internal
public record CallLabels(String service, String method, @Nullable String peer, @Nullable String worker) {

	private static final String REQUEST_ID = "request_id";

	/**
	 * The default key of the contract's name. ECS logs use another one.
	 */
	public static final String SERVICE = "service";

	private static final String METHOD = "method";

	private static final String PEER = "peer";

	private static final String WORKER_ID = "worker_id";

	// Static, as logging is configured for the whole process
	private static volatile String serviceKey = SERVICE;

	/** The call whose keys a task brought to this thread. See {@link #carry}. */
	private static final ThreadLocal<@Nullable RpcContext> carried = new ThreadLocal<>();

	/**
	 * Set the MDC key of the contract's name.
	 * @param key the key, {@value #SERVICE} by default
	 */
	public static void useServiceKey(String key) {
		serviceKey = key;
	}

	/**
	 * Format the address of a peer.
	 * @param address the address
	 * @return {@code host:port}
	 */
	public static String peer(SocketAddress address) {
		String text = address.toString();
		return text.startsWith("/") ? text.substring(1) : text;
	}

	/**
	 * Create the context of an incoming call. These labels are in the MDC wherever it is
	 * current.
	 * @param requestId the id that both sides log
	 * @param metadata the application's own metadata entries
	 * @param from the address of the caller
	 * @param identity the identity of the caller, or null when callers are not identified
	 * @param limited whether the call has a deadline
	 * @param deadlineNanos the deadline, in nanoseconds of {@code System.nanoTime()}
	 * @return the context
	 */
	public RpcContext received(String requestId, Map<String, String> metadata, SocketAddress from,
			@Nullable CallIdentity identity, boolean limited, long deadlineNanos) {
		return new RpcContext(requestId, Map.of(), Map.copyOf(metadata), null, from, this, identity, limited,
				deadlineNanos, null, null);
	}

	/**
	 * Lift the deadline of an incoming call, because it was answered in time. What its
	 * handler has left to other threads may take longer.
	 * @param call the context of the call
	 */
	public static void answered(RpcContext call) {
		call.answered();
	}

	/**
	 * Set an exact deadline.
	 * @param context the builder of the context
	 * @param nanos the deadline, in nanoseconds of {@code System.nanoTime()}
	 */
	public static void limit(RpcContext.Builder context, long nanos) {
		context.deadline(nanos);
	}

	/**
	 * Return whether a context has a certain deadline.
	 * @param context the context
	 * @param nanos the deadline, in nanoseconds of {@code System.nanoTime()}
	 * @return whether it has exactly this deadline
	 */
	public static boolean isLimited(RpcContext context, long nanos) {
		return context.isLimitedTo(nanos);
	}

	/**
	 * Put the keys of a call into this thread's MDC.
	 * @param requestId the id of the call
	 * @return the scope, to be closed on the same thread; it restores the MDC
	 */
	public RpcContext.Scope log(String requestId) {
		Map<String, String> before = (MDC.get(REQUEST_ID) != null) ? MDC.getCopyOfContextMap() : null;
		put(requestId);
		return (before != null) ? () -> MDC.setContextMap(before) : CallLabels::remove;
	}

	/**
	 * Put the keys of an incoming call into this thread's MDC, unless the thread already
	 * handles a call.
	 * @param handled the context of the call
	 * @return the scope, to be closed on the same thread, or null when nothing was
	 * changed
	 */
	public static RpcContext.@Nullable Scope log(RpcContext handled) {
		if (handled.labels() == null || RpcContext.handled() != null) {
			return null;
		}
		handled.putKeys();
		return CallLabels::remove;
	}

	/**
	 * Make the context of an incoming call current on this thread.
	 * @param call the context
	 * @return the scope, to be closed on the same thread; it restores the previous
	 * context
	 */
	public static RpcContext.Scope handle(RpcContext call) {
		return CallThread.current().handle(call);
	}

	/**
	 * Make a context current on this thread until another one replaces it.
	 * @param context the context, or null for none
	 */
	public static void restore(@Nullable RpcContext context) {
		RpcContext.restore(context);
	}

	/**
	 * Return whether a thread handles one call after the other, as an event loop does,
	 * and has no other context to restore.
	 * @param call the scope of the call, from {@link #handle}
	 * @return whether nothing is left on the thread between calls
	 */
	public static boolean isAlone(RpcContext.Scope call) {
		return call instanceof CallThread;
	}

	/**
	 * Let other threads see which call this thread handles.
	 * @return supplies the context that is current on this thread, or null; it may be
	 * slightly out of date
	 */
	public static Supplier<@Nullable RpcContext> handledHere() {
		CallThread here = CallThread.current();
		return here::context;
	}

	/**
	 * Return the labels of the incoming call that a context belongs to.
	 * @param context the context
	 * @return the labels, or null when the context belongs to no incoming call
	 */
	public static @Nullable CallLabels of(RpcContext context) {
		RpcContext handled = RpcContext.handled(context);
		return (handled != null) ? handled.labels() : null;
	}

	/**
	 * Keep the keys of a handled call in this thread's MDC until the next call replaces
	 * them. This is cheaper where a thread handles one call after the other.
	 * @param keeps whether to keep them; set to false before the thread does anything
	 * else
	 */
	public static void keep(boolean keeps) {
		CallThread.current().keepKeys(keeps);
	}

	/**
	 * Remove the keys that {@link #keep} left in this thread's MDC, so that other log
	 * lines do not get them.
	 */
	public static void forget() {
		CallThread.current().removeKept();
	}

	void put(String requestId) {
		MDC.put(REQUEST_ID, requestId);
		MDC.put(serviceKey, this.service);
		MDC.put(METHOD, this.method);
		if (this.peer != null) {
			MDC.put(PEER, this.peer);
		}
		if (this.worker != null) {
			MDC.put(WORKER_ID, this.worker);
		}
	}

	static void remove() {
		MDC.remove(REQUEST_ID);
		MDC.remove(serviceKey);
		MDC.remove(METHOD);
		MDC.remove(PEER);
		MDC.remove(WORKER_ID);
	}

	/**
	 * Return whether this thread handles a call, or runs a task of one, so that its keys
	 * are in the MDC.
	 * @return whether the MDC has the keys of a call
	 */
	public static boolean isInCall() {
		return RpcContext.handled() != null || carried.get() != null;
	}

	/**
	 * Let a task log with the keys of the current call when another thread runs it. The
	 * rest of the context is not carried, because the task may outlive the call.
	 * @param task the task
	 * @return the task to run, the same one where no call is handled
	 */
	public static Runnable carry(Runnable task) {
		RpcContext handled = RpcContext.handled();
		RpcContext logged = (handled != null) ? handled : carried.get();
		return (logged != null && logged.labels() != null) ? () -> run(task, logged) : task;
	}

	private static void run(Runnable task, RpcContext logged) {
		RpcContext before = carried.get();
		if (before != null || RpcContext.handled() != null) {
			// The thread already has the keys of a call
			task.run();
			return;
		}
		carried.set(logged);
		logged.putKeys();
		try {
			task.run();
		}
		finally {
			remove();
			carried.remove();
		}
	}

}
