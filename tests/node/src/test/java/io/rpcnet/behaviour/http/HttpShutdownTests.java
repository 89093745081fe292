package io.rpcnet.behaviour.http;

import java.io.IOException;
import java.net.Socket;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import reactor.core.publisher.Mono;

import io.rpcnet.behaviour.EventParser;
import io.rpcnet.behaviour.Feed;
import io.rpcnet.behaviour.HttpCaller;
import io.rpcnet.behaviour.HttpCaller.Response;
import io.rpcnet.behaviour.Jobs;
import io.rpcnet.behaviour.JobsService;
import io.rpcnet.behaviour.Ledger;
import io.rpcnet.behaviour.Model;
import io.rpcnet.behaviour.TestNode;
import io.rpcnet.behaviour.Traffic;
import io.rpcnet.internal.http.Http2Call;
import io.rpcnet.lifecycle.RpcDrain;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests the drain and the graceful shutdown of the node whose web server is called.
 */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class HttpShutdownTests {

	/** The web server would wait this long for an open response. */
	private static final String LONG_PHASE = "--spring.lifecycle.timeout-per-shutdown-phase=3m";

	private final Ledger ledger = new Ledger();

	private final FixedRegion region = new FixedRegion(this.ledger);

	@AfterEach
	void closeNodes() {
		this.region.close();
	}

	@Test
	void mvcWorkerFinishesAllCallsThatItAccepts() {
		assertShutdownLosesNoCall(WebStack.MVC, false);
	}

	@ParameterizedTest
	@CsvSource({ "MVC, true", "WEBFLUX, false", "WEBFLUX, true" })
	void nodeFinishesAllCallsThatItAccepts(WebStack stack, boolean director) {
		assertShutdownLosesNoCall(stack, director);
	}

	private void assertShutdownLosesNoCall(WebStack stack, boolean director) {
		ConfigurableApplicationContext node = start(stack, director, "--rpcnet.lifecycle.drain-timeout=2m",
				"--rpcnet.lifecycle.stream-drain-timeout=2m");
		HttpCaller http = new HttpCaller(node);
		try (Traffic traffic = new Traffic(http.of(Jobs.class), this.ledger, Model.OVER_HTTP, Map.of())) {
			String worker = director ? "worker" : "web";
			traffic.holdCallsOn(worker, Map.of());
			CompletableFuture<Void> shutdown = TestNode.shutDown(node);
			await().until(() -> http.post("behaviour.Jobs/v1/request", "{\"id\":\"probe\"}").status() == 503);
			// A connection that arrives while a web server closes may stay open until its
			// JVM exits
			traffic.stop();
			traffic.release();
			assertThat(shutdown).succeedsWithin(SOON);
			traffic.assertExecutedOnceUnlessFailed();
		}
	}

	@ParameterizedTest
	@CsvSource({ "MVC, false", "WEBFLUX, true" })
	void drainedNodeRejectsCallsUntilItResumes(WebStack stack, boolean director) {
		ConfigurableApplicationContext node = start(stack, director);
		HttpCaller http = new HttpCaller(node);
		node.getBean(RpcDrain.class).drain();
		await().until(node.getBean(RpcDrain.class)::state, RpcDrain.State.DRAINED::equals);
		assertThat(Stream.of("request", "oneWay", "stream")).allSatisfy((method) -> {
			Response response = http.post("behaviour.Jobs/v1/" + method, "{\"id\":\"drained\"}");
			assertThat(response.status()).isEqualTo(503);
			assertThat(response.header("Connection")).isEqualTo("close");
			assertThat(response.json().path("retryable").asBoolean()).isTrue();
		});
		node.getBean(RpcDrain.class).resume();
		await().until(() -> http.post("behaviour.Jobs/v1/request", "{\"id\":\"resumed\"}").status() == 200);
		assertThat(this.ledger.executions("drained")).isEmpty();
	}

	@Test
	void openStreamsDoNotDelayTheShutdownOfWebFlux(CapturedOutput output) throws IOException {
		assertOpenStreamsDoNotDelayShutdown(WebStack.WEBFLUX, false, output);
	}

	@ParameterizedTest
	@CsvSource({ "MVC, false", "MVC, true", "WEBFLUX, true" })
	void openStreamsDoNotDelayTheShutdown(WebStack stack, boolean director, CapturedOutput output) throws IOException {
		assertOpenStreamsDoNotDelayShutdown(stack, director, output);
	}

	@SuppressWarnings("try")
	private void assertOpenStreamsDoNotDelayShutdown(WebStack stack, boolean director, CapturedOutput output)
			throws IOException {
		ConfigurableApplicationContext node = start(stack, director, "--rpcnet.lifecycle.stream-drain-timeout=100ms");
		HttpCaller http = new HttpCaller(node);
		this.ledger.holdUntil("idle", Mono.never());
		CompletableFuture<EventParser.Event> last = http.events("behaviour.Jobs/v1/stream", "{\"id\":\"idle\"}")
			.last()
			.toFuture();
		this.ledger.awaitStart("idle");
		try (Socket stalled = http.open("behaviour.Feed/v1/flood", "{\"id\":\"stalled\"}")) {
			this.ledger.awaitPause("stalled");
			assertThat(TestNode.shutDown(node)).succeedsWithin(SOON);
		}
		assertThat(output).contains("Graceful shutdown complete");
		assertThat(last).succeedsWithin(SOON).extracting(EventParser.Event::name).isEqualTo("error");
	}

	// With the small window, the server waits for the client instead of the socket
	@ParameterizedTest
	@CsvSource({ "MVC, 65535", "MVC, 1000000000", "WEBFLUX, 65535", "WEBFLUX, 1000000000" })
	void stalledHttp2StreamDoesNotDelayTheShutdown(WebStack stack, int window, CapturedOutput output)
			throws IOException {
		ConfigurableApplicationContext node = start(stack, false, "--rpcnet.lifecycle.stream-drain-timeout=100ms",
				"--server.http2.enabled=true");
		try (Http2Call stalled = new HttpCaller(node).openHttp2("behaviour.Feed/v1/flood", window)) {
			stalled.sendBody("{\"id\":\"stalled\"}");
			this.ledger.awaitPause("stalled");
			assertThat(TestNode.shutDown(node)).succeedsWithin(SOON);
		}
		assertThat(output).contains("Graceful shutdown complete");
	}

	@ParameterizedTest
	@EnumSource
	void rejectedHttp2UploadDoesNotDelayTheShutdown(WebStack stack, CapturedOutput output) throws IOException {
		ConfigurableApplicationContext node = start(stack, false, "--rpcnet.http.read-timeout=100ms",
				"--server.http2.enabled=true");
		HttpCaller http = new HttpCaller(node);
		try (Http2Call slow = http.openHttp2("behaviour.Jobs/v1/request", 65535, "content-length", "2");
				Http2Call large = http.openHttp2("behaviour.Jobs/v1/request", 65535, "content-length", "1000000000")) {
			assertThat(slow.readData()).contains("\"status\":408");
			assertThat(large.readData()).contains("\"status\":413");
			// As curl does, end the requests before their declared length
			slow.sendBody("");
			large.sendBody("");
			assertThat(TestNode.shutDown(node)).succeedsWithin(SOON);
		}
		assertThat(output).contains("Graceful shutdown complete");
	}

	private ConfigurableApplicationContext start(WebStack stack, boolean director, String... more) {
		String[] arguments = Stream.concat(Stream.of(LONG_PHASE), Stream.of(more)).toArray(String[]::new);
		if (!director) {
			return this.region.start(Application.class, stack, arguments);
		}
		ConfigurableApplicationContext worker = this.region.start(Application.class, "worker");
		this.region.join(worker, "behaviour.Jobs");
		this.region.join(worker, "behaviour.Feed");
		return this.region.startDirector(stack, arguments);
	}

	@EnableAutoConfiguration
	@Import({ JobsService.class, Feed.Service.class })
	static class Application {

	}

}
