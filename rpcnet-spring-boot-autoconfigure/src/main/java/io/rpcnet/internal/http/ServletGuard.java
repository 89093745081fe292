package io.rpcnet.internal.http;

/**
 * Keeps other threads from using a request or a response after its exchange has ended,
 * when the container may already use it for another client. Code that uses either holds
 * this object's monitor and checks {@link #isOpen()}. It must not block.
 */
final class ServletGuard {

	private volatile boolean open = true;

	boolean isOpen() {
		return this.open;
	}

	/**
	 * End all use, after waiting for a read or a write in progress.
	 * @return whether this invocation has ended it
	 */
	synchronized boolean close() {
		boolean before = this.open;
		this.open = false;
		return before;
	}

	/**
	 * End all use from {@code onComplete}. Tomcat holds a lock there that a failing write
	 * needs, so waiting could deadlock.
	 */
	void closeWithoutWaiting() {
		this.open = false;
	}

}
