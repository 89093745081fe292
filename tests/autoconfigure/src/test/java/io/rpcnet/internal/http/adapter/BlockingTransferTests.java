package io.rpcnet.internal.http.adapter;

import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import org.junit.jupiter.api.Test;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.WebServer;
import org.springframework.boot.web.servlet.FilterRegistrationBean;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests for {@link BlockingTransfer}.
 */
class BlockingTransferTests {

	@Test
	void taskWaitsUntilTomcatHasLeftTheDispatch() throws IOException {
		CompletableFuture<Thread.State> duringDispatch = new CompletableFuture<>();
		CompletableFuture<Void> ran = new CompletableFuture<>();
		serveOneRequest((request, response, chain) -> BlockingTransfer
			.afterDispatch((HttpServletRequest) request, (task) -> duringDispatch.complete(runUntilItWaitsOrEnds(task)))
			.execute(() -> ran.complete(null)));
		assertThat(duringDispatch).isCompletedWithValue(Thread.State.WAITING);
		assertThat(ran).succeedsWithin(SOON);
	}

	private static Thread.State runUntilItWaitsOrEnds(Runnable task) {
		Thread thread = new Thread(task);
		thread.start();
		return await().atMost(SOON)
			.until(thread::getState, Set.of(Thread.State.WAITING, Thread.State.TERMINATED)::contains);
	}

	private static void serveOneRequest(Filter handler) throws IOException {
		TomcatServletWebServerFactory factory = new TomcatServletWebServerFactory(0);
		factory.setAddress(InetAddress.getByName("127.0.0.1"));
		factory.setRegisterDefaultServlet(true);
		WebServer tomcat = factory.getWebServer(new FilterRegistrationBean<>(handler));
		try {
			tomcat.start();
			URI.create("http://127.0.0.1:" + tomcat.getPort()).toURL().openStream().close();
		}
		finally {
			tomcat.stop();
			tomcat.destroy();
		}
	}

}
