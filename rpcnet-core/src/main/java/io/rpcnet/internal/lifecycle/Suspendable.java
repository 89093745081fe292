package io.rpcnet.internal.lifecycle;

/**
 * A bean that works from its creation until its destruction, except while the application
 * is stopped. {@link SuspendingLifecycle} calls these methods.
 */
public interface Suspendable {

	/**
	 * Close all sockets, selectors and files, and open none until {@link #resume()}.
	 */
	void suspend();

	/**
	 * Continue after {@link #suspend()}. Also called if the bean was created while the
	 * application was stopped.
	 */
	default void resume() {
	}

}
