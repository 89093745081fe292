package io.rpcnet.internal.http;

import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import org.apache.coyote.http2.Http2Protocol;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.tomcat.TomcatConnectorCustomizer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import reactor.core.publisher.Flux;
import reactor.core.publisher.SignalType;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for HTTP/2 on Tomcat, whose writes block if the socket is full but the client's
 * flow-control window is not.
 */
class ServletHttp2Tests {

	private static final int HEADERS = 1;

	private static final int SETTINGS = 4;

	private static final int WINDOW_UPDATE = 8;

	private static final int END_STREAM_AND_HEADERS = 5;

	private static final short INITIAL_WINDOW_SIZE = 4;

	private static final int WINDOW = 1 << 30;

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.standalone().webServer();

	// BlockingCallExtension fails this class if the thread of the service blocks
	@Test
	void clientThatDoesNotReadBlocksNoThreadOfService() throws Exception {
		ConfigurableApplicationContext node = this.nodes.start(Application.class, "--rpcnet.http.contracts=*",
				"--rpcnet.http.anonymous=*");
		int port = node.getEnvironment().getRequiredProperty("local.server.port", int.class);
		try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
			call(new DataOutputStream(new BufferedOutputStream(socket.getOutputStream())), "/rpc/h2.Feed/v1/items");
			assertThat(node.getBean(FeedService.class).end).succeedsWithin(SOON).isEqualTo(SignalType.CANCEL);
		}
	}

	private static void call(DataOutputStream output, String path) throws IOException {
		output.writeBytes("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");
		send(output, SETTINGS, 0, 0, ByteBuffer.allocate(6).putShort(INITIAL_WINDOW_SIZE).putInt(WINDOW).array());
		send(output, WINDOW_UPDATE, 0, 0, ByteBuffer.allocate(4).putInt(WINDOW).array());
		String headers = header(":method", "POST") + header(":scheme", "http") + header(":authority", "localhost")
				+ header(":path", path) + header("content-type", "application/json");
		send(output, HEADERS, END_STREAM_AND_HEADERS, 1, headers.getBytes(StandardCharsets.US_ASCII));
		output.flush();
	}

	// RFC 7541, section 6.2.2: a literal header field without indexing
	private static String header(String name, String value) {
		return "\0" + (char) name.length() + name + (char) value.length() + value;
	}

	private static void send(DataOutputStream output, int type, int flags, int stream, byte[] payload)
			throws IOException {
		output.writeInt(payload.length << 8 | type);
		output.writeByte(flags);
		output.writeInt(stream);
		output.write(payload);
	}

	@EnableAutoConfiguration
	@Import(FeedService.class)
	static class Application {

		@Bean
		TomcatConnectorCustomizer http2() {
			Http2Protocol protocol = new Http2Protocol();
			protocol.setWriteTimeout(300);
			return (connector) -> connector.addUpgradeProtocol(protocol);
		}

	}

	@RpcService
	@RpcContract(name = "h2.Feed")
	public static class FeedService {

		private final CompletableFuture<SignalType> end = new CompletableFuture<>();

		public Flux<String> items() {
			String item = "x".repeat(100_000);
			return Flux.interval(Duration.ofMillis(2))
				.onBackpressureDrop()
				.map((tick) -> item)
				.doFinally(this.end::complete);
		}

	}

}
