package io.rpcnet.transport;

import java.util.concurrent.CompletableFuture;

import jakarta.servlet.ServletContextEvent;
import org.junit.jupiter.api.Test;
import org.springframework.mock.web.MockServletContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ThreadExitListener}.
 */
class ThreadExitListenerTests {

	@Test
	void waitsForThreadOfTheApplication() {
		ClassLoader application = new ClassLoader() {
		};
		MockServletContext context = new MockServletContext() {

			@Override
			public ClassLoader getClassLoader() {
				return application;
			}

		};
		Thread undeploying = Thread.currentThread();
		CompletableFuture<Void> returned = new CompletableFuture<>();
		Thread exiting = new Thread(() -> {
			while (undeploying.getState() != Thread.State.TIMED_WAITING && !returned.isDone()) {
				Thread.onSpinWait();
			}
		}, "parallel-1");
		exiting.setContextClassLoader(application);
		exiting.start();
		new ThreadExitListener().contextDestroyed(new ServletContextEvent(context));
		boolean alive = exiting.isAlive();
		returned.complete(null);
		assertThat(alive).isFalse();
	}

}
