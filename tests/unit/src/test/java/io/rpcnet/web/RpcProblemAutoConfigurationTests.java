package io.rpcnet.web;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcService;
import io.rpcnet.RpcStatus;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.client.RpcClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link RpcProblemAutoConfiguration} in a web application with Spring MVC that
 * calls itself.
 */
@ExtendWith(OutputCaptureExtension.class)
class RpcProblemAutoConfigurationTests {

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withGossip().webServer();

	private static ConfigurableApplicationContext shop;

	private final HttpClient http = HttpClient.newHttpClient();

	@BeforeAll
	static void start() {
		shop = nodes.start(Shop.class);
	}

	@ParameterizedTest
	@CsvSource({ "NOT_FOUND, 404", "INVALID_ARGUMENT, 400", "DEADLINE_EXCEEDED, 504", "INTERNAL, 500", "ABORTED, 502" })
	void statusOfACallBecomesThatOfTheRequest(RpcStatus status, int expected) throws Exception {
		HttpResponse<String> response = get("/stock/" + status, "*/*");
		assertThat(response.statusCode()).isEqualTo(expected);
		assertThat(response.headers().firstValue("Content-Type")).hasValue("application/problem+json");
		if (expected < 500) {
			assertThat(response.body()).contains("\"detail\":\"No tea: " + status);
		}
		else {
			assertThat(response.body()).doesNotContain("No tea").contains("\"requestId\":");
		}
	}

	@Test
	void unavailableSaysWhenToTryAgain() throws Exception {
		HttpResponse<String> response = get("/stock/UNAVAILABLE", "application/json");
		assertThat(response.statusCode()).isEqualTo(503);
		assertThat(response.headers().firstValue("Retry-After")).hasValue("1");
	}

	@Test
	void refusedApplicationIsNoRefusedUser() throws Exception {
		assertThat(get("/stock/PERMISSION_DENIED", "*/*").statusCode()).isEqualTo(500);
		assertThat(get("/local/PERMISSION_DENIED", "*/*").statusCode()).isEqualTo(403);
	}

	@Test
	void browserGetsTheErrorPage() throws Exception {
		HttpResponse<String> response = get("/stock/NOT_FOUND", "text/html,application/xhtml+xml,*/*;q=0.8");
		assertThat(response.statusCode()).isEqualTo(404);
		assertThat(response.body()).contains("Whitelabel Error Page");
	}

	@Test
	void handlerOfTheApplicationWins() throws Exception {
		assertThat(get("/handled", "*/*").body()).isEqualTo("no tea today");
	}

	@Test
	void logLeadsToTheLineOfTheCall(CapturedOutput output) throws Exception {
		get("/stock/NOT_FOUND", "*/*");
		assertThat(output).contains("GET /stock/NOT_FOUND is answered with 404", "at " + Page.class.getName());
	}

	private HttpResponse<String> get(String path, String accept) throws IOException, InterruptedException {
		URI uri = URI.create("http://127.0.0.1:" + shop.getEnvironment().getProperty("local.server.port") + path);
		return this.http.send(HttpRequest.newBuilder(uri).header("Accept", accept).build(),
				HttpResponse.BodyHandlers.ofString());
	}

	@RpcContract(name = "problem.Stock")
	interface Stock {

		int count(RpcStatus failure);

	}

	@RpcService
	static class StockService implements Stock {

		@Override
		public int count(RpcStatus failure) {
			throw new RpcException(failure, "No tea: " + failure);
		}

	}

	@RestController
	static class Page {

		@RpcClient
		private Stock stock;

		@GetMapping("/stock/{failure}")
		int stock(@PathVariable RpcStatus failure) {
			return this.stock.count(failure);
		}

		@GetMapping("/local/{failure}")
		int local(@PathVariable RpcStatus failure) {
			return new StockService().count(failure);
		}

	}

	@RestController
	static class HandledPage {

		@GetMapping("/handled")
		int stock() {
			throw new RpcException(RpcStatus.NOT_FOUND, "No tea");
		}

		@ExceptionHandler
		String handle(RpcException failure) {
			return "no tea today";
		}

	}

	@EnableAutoConfiguration
	@ImportRpcClients(types = Stock.class)
	@Import({ StockService.class, Page.class, HandledPage.class })
	static class Shop {

	}

}
