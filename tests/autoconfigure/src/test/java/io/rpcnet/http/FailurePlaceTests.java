package io.rpcnet.http;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.internal.diagnosis.RecentCalls;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the place that {@link RecentCalls} finds in the stack of a real call over HTTP.
 */
class FailurePlaceTests {

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.standalone()
		.webServer()
		.properties("rpcnet.http.contracts=stacks.Disk", "rpcnet.http.anonymous=*");

	@Test
	void placeOfAFailureOmitsTheWebServer() throws Exception {
		ConfigurableApplicationContext node = this.nodes.start(Worker.class);
		URI method = URI.create(node.getEnvironment()
			.resolvePlaceholders("http://127.0.0.1:${local.server.port}/rpc/stacks.Disk/v1/write"));
		HttpRequest request = HttpRequest.newBuilder(method)
			.header("Content-Type", "application/json")
			.POST(BodyPublishers.ofString("{}"))
			.build();
		assertThat(HttpClient.newHttpClient().send(request, BodyHandlers.discarding()).statusCode()).isEqualTo(500);
		assertThat(node.getBean(RecentCalls.class).report(true).failures().get(0).detail())
			.contains("Full on http-", "Disk.write(")
			.doesNotContain(" from ");
	}

	@EnableAutoConfiguration
	@Import(Disk.class)
	static class Worker {

	}

	@RpcService
	@RpcContract(name = "stacks.Disk")
	public static class Disk {

		public void write() {
			throw new IllegalStateException("Full on " + Thread.currentThread().getName());
		}

	}

}
