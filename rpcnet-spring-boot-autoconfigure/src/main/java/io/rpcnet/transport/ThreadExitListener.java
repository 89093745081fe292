package io.rpcnet.transport;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;

import io.rpcnet.internal.thread.RpcScheduler;

/**
 * Waits until the threads that RpcNet has used have exited when a WAR is undeployed.
 * Otherwise, the container reports those that are still exiting as leaks.
 * <p>
 * Spring Boot's listener closes the application context and shuts down Reactor's shared
 * schedulers, without waiting. It is registered after this listener, and so runs first.
 */
final class ThreadExitListener implements ServletContextListener {

	private static final Duration TIMEOUT = Duration.ofSeconds(1);

	private static final Pattern NAMES = Pattern.compile("(rpcnet|parallel|boundedElastic)-.*");

	@Override
	public void contextDestroyed(ServletContextEvent event) {
		RpcScheduler.followShutdown();
		ClassLoader application = event.getServletContext().getClassLoader();
		long deadline = System.nanoTime() + TIMEOUT.toNanos();
		try {
			for (Thread thread : Thread.getAllStackTraces().keySet()) {
				if (thread.getContextClassLoader() == application && NAMES.matcher(thread.getName()).matches()) {
					TimeUnit.NANOSECONDS.timedJoin(thread, deadline - System.nanoTime());
				}
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

}
