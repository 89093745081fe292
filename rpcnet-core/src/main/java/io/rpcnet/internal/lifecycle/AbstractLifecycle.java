package io.rpcnet.internal.lifecycle;

import org.springframework.context.Lifecycle;

/**
 * A {@link Lifecycle} that tracks whether it is running. Thread-safe.
 */
public abstract class AbstractLifecycle implements Lifecycle {

	private volatile boolean running;

	@Override
	public void start() {
		this.running = true;
	}

	@Override
	public void stop() {
		this.running = false;
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

}
