package io.rpcnet.internal.cli.terminal;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Turns Ctrl-C and SIGTERM into an interrupt of the current thread, and delays the exit
 * of the JVM until the guard is closed.
 */
public final class ShutdownGuard implements AutoCloseable {

	private static final int MAX_DELAY_SECONDS = 5;

	private final Thread guarded = Thread.currentThread();

	private final CountDownLatch closed = new CountDownLatch(1);

	private final Thread hook = new Thread(this::interruptAndWait, "rpcnet-shutdown");

	public ShutdownGuard() {
		Runtime.getRuntime().addShutdownHook(this.hook);
	}

	private void interruptAndWait() {
		this.guarded.interrupt();
		try {
			this.closed.await(MAX_DELAY_SECONDS, TimeUnit.SECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	@Override
	public void close() {
		this.closed.countDown();
		try {
			Runtime.getRuntime().removeShutdownHook(this.hook);
		}
		catch (IllegalStateException ex) {
			// The hook is already running
		}
	}

}
