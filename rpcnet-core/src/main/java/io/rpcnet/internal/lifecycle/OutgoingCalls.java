package io.rpcnet.internal.lifecycle;

/**
 * A bean whose calls a graceful shutdown waits for, before Spring destroys any bean.
 */
public interface OutgoingCalls {

	/**
	 * Block until no call is in flight, and log those that still are at the deadline.
	 * @param deadline in nanoseconds of {@code System.nanoTime()}
	 */
	void awaitCalls(long deadline);

	/**
	 * Block for a few seconds at most until all one-way calls are answered. Call before
	 * the connections close.
	 */
	void awaitOneWayCalls();

}
