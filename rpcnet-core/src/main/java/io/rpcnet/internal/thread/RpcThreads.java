package io.rpcnet.internal.thread;

import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import reactor.core.scheduler.NonBlocking;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/**
 * Creates all threads of RpcNet. Most start on demand, so any thread may be the one that
 * starts them. They inherit nothing from it: each is a daemon thread of normal priority
 * in the root thread group, has no inherited thread-locals, and has the context class
 * loader of this instance.
 */
public final class RpcThreads {

	/**
	 * For threads that applications share, or that run only RpcNet's code. They have
	 * RpcNet's class loader, so they do not retain an application that DevTools restarts.
	 */
	public static final RpcThreads SHARED = new RpcThreads(RpcThreads.class.getClassLoader());

	private static final int IDLE_SECONDS = 60;

	private final @Nullable ClassLoader loader;

	private RpcThreads(@Nullable ClassLoader loader) {
		this.loader = loader;
	}

	/** Return the instance for threads that run the code of one application. */
	public static RpcThreads of(@Nullable ClassLoader application) {
		return (application != null) ? new RpcThreads(application) : SHARED;
	}

	/**
	 * Return the instance for the application that the current thread is starting. A
	 * component that may be created after startup must use {@link #of} instead.
	 */
	public static RpcThreads ofStartingApplication() {
		ClassLoader current = Thread.currentThread().getContextClassLoader();
		for (ClassLoader ancestor = current; ancestor != null; ancestor = ancestor.getParent()) {
			if (ancestor == SHARED.loader) {
				return of(current);
			}
		}
		return SHARED;
	}

	/** Return the factory for an executor with a single thread. */
	public ThreadFactory named(String name) {
		return (task) -> configure(new Thread(rootGroup(), task, name, 0, false));
	}

	/** Return the factory for a pool, whose threads get a number after the prefix. */
	public ThreadFactory numbered(String prefix) {
		Supplier<String> names = names(prefix);
		return (task) -> named(names.get()).newThread(task);
	}

	/** Create a scheduler with one thread per processor, whose tasks must not block. */
	public Scheduler parallel(String name) {
		Supplier<String> names = names(name + "-");
		return Schedulers.newParallel(Schedulers.DEFAULT_POOL_SIZE,
				(task) -> logFailures(configure(new NonBlockingThread(task, names.get()))));
	}

	/** Create a scheduler whose tasks may block. */
	public Scheduler boundedElastic(String name, int maxThreads, int maxQueued) {
		ThreadFactory threads = numbered(name + "-");
		return Schedulers.newBoundedElastic(maxThreads, maxQueued, (task) -> logFailures(threads.newThread(task)),
				IDLE_SECONDS);
	}

	/** Return an executor that starts a virtual thread for each task. Needs JDK 21. */
	public Executor virtual(String prefix) {
		ThreadFactory threads = virtualThreadFactory(prefix);
		return (task) -> {
			Thread thread = threads.newThread(task);
			thread.setContextClassLoader(this.loader);
			thread.start();
		};
	}

	// Spring's VirtualThreadTaskExecutor always inherits thread-locals
	private static ThreadFactory virtualThreadFactory(String prefix) {
		try {
			Class<?> type = Class.forName("java.lang.Thread$Builder");
			Object builder = Thread.class.getMethod("ofVirtual").invoke(null);
			type.getMethod("name", String.class, long.class).invoke(builder, prefix, 0L);
			type.getMethod("inheritInheritableThreadLocals", boolean.class).invoke(builder, false);
			return (ThreadFactory) Objects.requireNonNull(type.getMethod("factory").invoke(builder));
		}
		catch (ReflectiveOperationException ex) {
			throw new IllegalStateException("Virtual threads require JDK 21 or later", ex);
		}
	}

	/**
	 * Return an executor that starts a thread for each event loop. The constructors of
	 * Netty's threads always inherit, so a short-lived thread of this class calls them.
	 * @param constructor creates a thread of Netty's class
	 */
	public Executor eventLoops(String prefix, ThreadFactory constructor) {
		Supplier<String> names = names(prefix);
		return (loop) -> configure(new NonBlockingThread(() -> {
			try {
				Thread thread = constructor.newThread(loop);
				thread.setName(names.get());
				thread.start();
			}
			catch (OutOfMemoryError ex) {
				// No further thread is available, but Netty regards the loop as started
				loop.run();
			}
		}, "rpcnet-loop-starter")).start();
	}

	/**
	 * Start a thread that keeps the JVM alive until its task ends. It stays in the
	 * current thread group, because launchers such as {@code exec:java} wait only for
	 * that group.
	 */
	public void keepJvmAlive(String name, Runnable task) {
		Thread thread = configure(new Thread(null, task, name, 0, false));
		thread.setDaemon(false);
		thread.start();
	}

	private Thread configure(Thread thread) {
		thread.setDaemon(true);
		thread.setPriority(Thread.NORM_PRIORITY);
		thread.setContextClassLoader(this.loader);
		return thread;
	}

	// As the threads that Reactor creates do
	private static Thread logFailures(Thread thread) {
		thread.setUncaughtExceptionHandler((failed, failure) -> LoggerFactory.getLogger(Schedulers.class)
			.error("Scheduler worker {} failed with an uncaught exception", failed.getName(), failure));
		return thread;
	}

	private static Supplier<String> names(String prefix) {
		AtomicInteger number = new AtomicInteger();
		return () -> prefix + number.incrementAndGet();
	}

	// Any other group may limit the priority, handle exceptions, or be interrupted
	private static ThreadGroup rootGroup() {
		ThreadGroup group = Objects.requireNonNull(Thread.currentThread().getThreadGroup());
		while (group.getParent() != null) {
			group = group.getParent();
		}
		return group;
	}

	private static final class NonBlockingThread extends Thread implements NonBlocking {

		private NonBlockingThread(Runnable task, String name) {
			super(rootGroup(), task, name, 0, false);
		}

	}

}
