package io.rpcnet.internal.http.adapter;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.apache.coyote.http2.Http2Protocol;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.tomcat.TomcatConnectorCustomizer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import reactor.core.publisher.Flux;
import reactor.core.publisher.SignalType;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.internal.http.Http2Call;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/** Tests for HTTP/2 on Tomcat. */
@Tag("slow")
class ServletHttp2Tests {

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.standalone().webServer();

	private final List<Http2Call> calls = new ArrayList<>();

	// Tomcat's writes block if the socket is full but the flow-control window is not.
	// BlockingCallExtension fails this class if the thread of the service blocks
	@Test
	void clientThatDoesNotReadBlocksNoThreadOfService() throws Exception {
		ConfigurableApplicationContext node = start();
		try (Http2Call call = call(node, "h2.Feed/v1/items")) {
			call.sendBody("{}");
			assertThat(node.getBean(FeedService.class).end).succeedsWithin(SOON).isEqualTo(SignalType.CANCEL);
		}
	}

	@Test
	void whenRequestIsRejectedDuringItsUploadThenConnectionServesNextCall() throws Exception {
		try (Http2Call call = call(start(), "h2.Feed/v1/unknown", "content-length", "500000")) {
			call.sendSpaces(3);
			assertThat(call.readData()).contains("\"status\":404");
			call.start("h2.Feed/v1/name");
			call.sendBody("{}");
			assertThat(call.readData()).isEqualTo("\"feed\"");
		}
	}

	@Test
	void whenBodyStallsThenItsThreadIsFreed() throws Exception {
		ConfigurableApplicationContext node = start("--rpcnet.http.read-timeout=100ms", "--server.tomcat.threads.max=2",
				"--server.tomcat.threads.min-spare=1");
		for (int i = 0; i < 3; i++) {
			Http2Call call = call(node, "h2.Feed/v1/name", "content-length", "2");
			this.calls.add(call);
			assertThat(call.readData()).contains("\"status\":408");
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "report", "items" })
	@ExtendWith(OutputCaptureExtension.class)
	void whenClientGrantsNoWindowThenItsStreamIsResetWithoutAnError(String method, CapturedOutput output)
			throws Exception {
		ConfigurableApplicationContext node = start("--rpcnet.http.write-timeout=100ms");
		int port = node.getEnvironment().getRequiredProperty("local.server.port", int.class);
		try (Http2Call call = new Http2Call(port, "h2.Feed/v1/" + method, 1000)) {
			call.sendBody("{}");
			call.awaitReset();
			call.start("h2.Feed/v1/name");
			call.sendBody("{}");
			assertThat(call.readData()).isEqualTo("\"feed\"");
		}
		node.close();
		assertThat(output).doesNotContain("ERROR", "Already waiting");
	}

	// If a flush is aborted, Tomcat closes the whole connection
	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void whenOnlyTheLastEventStallsThenClientIsDisconnected(CapturedOutput output) throws Exception {
		ConfigurableApplicationContext node = start("--rpcnet.http.write-timeout=100ms");
		int port = node.getEnvironment().getRequiredProperty("local.server.port", int.class);
		try (Http2Call call = new Http2Call(port, "h2.Feed/v1/oneItem", 1000)) {
			call.sendBody("{}");
			assertThat(catchThrowable(call::awaitReset) instanceof SocketTimeoutException).as("still open").isFalse();
		}
		node.close();
		assertThat(output).doesNotContain("ERROR");
	}

	@AfterEach
	void closeCalls() throws IOException {
		for (Http2Call call : this.calls) {
			call.close();
		}
	}

	private ConfigurableApplicationContext start(String... arguments) {
		return this.nodes.properties("rpcnet.http.contracts=*", "rpcnet.http.anonymous=*")
			.start(Application.class, arguments);
	}

	private static Http2Call call(ConfigurableApplicationContext node, String path, String... headers)
			throws IOException {
		int port = node.getEnvironment().getRequiredProperty("local.server.port", int.class);
		return new Http2Call(port, path, Http2Call.LARGE_WINDOW, headers);
	}

	@EnableAutoConfiguration
	@Import(FeedService.class)
	static class Application {

		@Bean
		TomcatConnectorCustomizer http2() {
			Http2Protocol protocol = new Http2Protocol();
			protocol.setWriteTimeout(300);
			protocol.setStreamReadTimeout(Duration.ofHours(1).toMillis());
			protocol.setStreamWriteTimeout(Duration.ofHours(1).toMillis());
			return (connector) -> connector.addUpgradeProtocol(protocol);
		}

	}

	@RpcService
	@RpcContract(name = "h2.Feed")
	public static class FeedService {

		private final CompletableFuture<SignalType> end = new CompletableFuture<>();

		public String name() {
			return "feed";
		}

		public String report() {
			return "x".repeat(100_000);
		}

		/** The item fits into a window of 1,000 bytes, but the last event does not. */
		public Flux<String> oneItem() {
			return Flux.just("x".repeat(985));
		}

		public Flux<String> items() {
			String item = "x".repeat(100_000);
			return Flux.interval(Duration.ofMillis(2))
				.onBackpressureDrop()
				.map((tick) -> item)
				.doFinally(this.end::complete);
		}

	}

}
