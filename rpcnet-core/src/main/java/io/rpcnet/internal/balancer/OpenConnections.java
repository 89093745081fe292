package io.rpcnet.internal.balancer;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * Counts the open connections of this application to other nodes. Thread-safe.
 */
public final class OpenConnections {

	private final AtomicInteger open = new AtomicInteger();

	/**
	 * Return the number of open connections.
	 * @return the number
	 */
	public int count() {
		return this.open.get();
	}

	void opened() {
		this.open.incrementAndGet();
	}

	void closed() {
		this.open.decrementAndGet();
	}

}
