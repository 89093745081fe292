package io.rpcnet.internal.thread;

import java.util.concurrent.ThreadFactory;

import org.springframework.scheduling.concurrent.CustomizableThreadFactory;

/**
 * Creates named threads that do not keep the JVM alive.
 */
public final class DaemonThreads {

	private DaemonThreads() {
	}

	/** Return the factory for a pool, whose threads get a number after the prefix. */
	public static ThreadFactory numbered(String prefix) {
		CustomizableThreadFactory threads = new CustomizableThreadFactory(prefix);
		threads.setDaemon(true);
		return threads;
	}

	/** Return the factory for an executor with a single thread. */
	public static ThreadFactory named(String name) {
		return (task) -> {
			Thread thread = new Thread(task, name);
			thread.setDaemon(true);
			return thread;
		};
	}

}
