package io.rpcnet.internal.call;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.rpcnet.RpcStatus;

/**
 * Observes the calls of one method on one side. A call either begins and then ends
 * exactly once, or is rejected.
 * <p>
 * Called on event loops for each call and by many threads, so it must be fast and must
 * not block. An exception fails the call, or is logged if the call has already ended.
 */
public interface MethodMonitor {

	/**
	 * Record the start of a call. Does nothing by default.
	 */
	default void begun() {
	}

	/**
	 * Record an item of a response stream. Does nothing by default.
	 */
	default void item() {
	}

	/**
	 * Record the first item of a response stream. {@link #item()} is called after this.
	 * Does nothing by default.
	 * @param nanos the time since the start of the call
	 */
	default void firstItem(long nanos) {
	}

	/**
	 * Record that a call is retried. Does nothing by default.
	 * @param reason why
	 */
	default void repeated(RetryReason reason) {
	}

	/**
	 * Record that a call is sent to another region. Does nothing by default.
	 * @param region the name of the region
	 */
	default void overflowed(String region) {
	}

	/**
	 * Record that a one-way call does not reach its handler, in addition to the end of
	 * the call. Does nothing by default.
	 * @param reason the status that its caller would have received
	 */
	default void dropped(RpcStatus reason) {
	}

	/**
	 * Record that a fallback responds to a failed call. Does nothing by default.
	 * @param reason the status in lower case, or {@code rejected} if an interceptor has
	 * rejected the call
	 */
	default void fellBack(String reason) {
	}

	/**
	 * Record why a call has failed, after its end is recorded. Also called if a client
	 * interceptor rejects a call, which has no end. Does nothing by default.
	 */
	default void failed(MonitoredCall call, RpcStatus status, @Nullable Throwable cause) {
	}

	/**
	 * Record an unexpected exception of a handler whose call has timed out or was
	 * cancelled before. Does nothing by default.
	 */
	default void failedLate(MonitoredCall call, Throwable thrown) {
	}

	/**
	 * Record that this thread begins to run a blocking handler. Does nothing by default.
	 */
	default void handlerStarted(MonitoredCall call) {
	}

	/**
	 * Record that the blocking handler on this thread has returned, which may be long
	 * after the end of its call. Does nothing by default.
	 */
	default void handlerReturned(MonitoredCall call) {
	}

	/**
	 * Record that a handler takes long. Does nothing by default.
	 * @param thread the thread that runs it
	 * @param eventLoop whether that thread is an event loop
	 */
	default void slow(Thread thread, boolean eventLoop) {
	}

	/**
	 * Record that a call has timed out in a queue inside the application, which no limit
	 * protects. Does nothing by default.
	 */
	default void overloaded() {
	}

	/**
	 * Record a payload that is large enough to delay other calls, even if its call has
	 * ended. Does nothing by default.
	 * @param bytes its size
	 */
	default void largePayload(int bytes) {
	}

	/**
	 * Record the end of a call.
	 * @param call the call
	 * @param failure the status of a failed call, or null if it succeeded
	 * @param nanos the time since the start of the call
	 */
	void ended(MonitoredCall call, @Nullable RpcStatus failure, long nanos);

	/**
	 * Record a call that was rejected before it began. By default, it counts as one that
	 * ended at once.
	 * @param call the call
	 * @param failure the status that it failed with
	 */
	default void rejected(MonitoredCall call, RpcStatus failure) {
		ended(call, failure, 0);
	}

	/**
	 * Remove what was recorded, because the method no longer exists. Does nothing by
	 * default.
	 */
	default void forget() {
	}

	/**
	 * Combine several monitors.
	 * @param monitors the monitors, which are called in this order
	 * @return a single monitor, which does nothing if the list is empty
	 */
	static MethodMonitor of(List<MethodMonitor> monitors) {
		MethodMonitor all = null;
		for (MethodMonitor monitor : monitors) {
			all = (all != null) ? new MethodMonitors(all, monitor) : monitor;
		}
		return (all != null) ? all : (call, failure, nanos) -> {
		};
	}

}
