package io.rpcnet.behaviour;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;

import org.springframework.context.ConfigurableApplicationContext;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.rpcnet.internal.http.Http2Call;

import static io.rpcnet.Timeouts.SOON;

/**
 * Calls a node over HTTP/1.1 with the JDK's client, which does not retry. A call is named
 * by its path, such as {@code behaviour.Shop/v1/echo}. Headers are names and values in
 * turn.
 */
public final class HttpCaller implements Clients {

	private static final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	private final int port;

	public HttpCaller(ConfigurableApplicationContext node) {
		this.port = node.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
	}

	@Override
	public <T> T of(Class<T> contract) {
		return HttpProxy.create(contract, this);
	}

	/** Make a call and wait for the whole response. */
	public Response post(String path, String json, String... headers) {
		return send(path, json, headers).block(SOON);
	}

	public Mono<Response> send(String path, String json, String... headers) {
		return Mono
			.fromFuture(() -> client.sendAsync(request(path, json, headers), HttpResponse.BodyHandlers.ofString()))
			.map(Response::new);
	}

	/**
	 * Open a stream. Cancelling it closes the connection.
	 * @param failure converts a response that is not a stream
	 * @return its events, including heartbeats
	 */
	Flux<EventParser.Event> events(String path, String json, Function<Response, Throwable> failure, String... headers) {
		return Flux.create((sink) -> client
			.sendAsync(request(path, json, headers),
					(head) -> (head.statusCode() == 200)
							? HttpResponse.BodySubscribers.fromLineSubscriber(new EventParser(sink), (parser) -> "",
									StandardCharsets.UTF_8, null)
							: HttpResponse.BodySubscribers.ofString(StandardCharsets.UTF_8))
			.whenComplete((response, thrown) -> {
				if (!sink.isCancelled() && (thrown != null || response.statusCode() != 200)) {
					sink.error((thrown != null) ? thrown : failure.apply(new Response(response)));
				}
			}));
	}

	public Flux<EventParser.Event> events(String path, String json) {
		return events(path, json, (response) -> new AssertionError("Not a stream: " + response));
	}

	/** Send a request on a new connection, whose client reads only when the test does. */
	public Socket open(String path, String json) throws IOException {
		return open(path, json, "Content-Length: " + json.length());
	}

	/**
	 * Send the beginning of a request on a new connection.
	 * @param headers whole header lines
	 */
	public Socket open(String path, String json, String... headers) throws IOException {
		Socket socket = new Socket();
		socket.setReceiveBufferSize(64 * 1024);
		socket.setSoTimeout((int) SOON.toMillis());
		socket.connect(new InetSocketAddress("127.0.0.1", this.port));
		String request = """
				POST /rpc/%s HTTP/1.1\r
				Host: localhost\r
				Content-Type: application/json\r
				%s\r
				\r
				%s""".formatted(path, String.join("\r\n", headers), json);
		socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
		return socket;
	}

	/** Send the head of a request on a new HTTP/2 connection. */
	public Http2Call openHttp2(String path, int window, String... headers) throws IOException {
		return new Http2Call(this.port, path, window, headers);
	}

	private HttpRequest request(String path, String json, String... headers) {
		HttpRequest.Builder request = HttpRequest
			.newBuilder(URI.create("http://127.0.0.1:%d/rpc/%s".formatted(this.port, path)))
			.header("Content-Type", "application/json")
			.POST(HttpRequest.BodyPublishers.ofString(json));
		return ((headers.length > 0) ? request.headers(headers) : request).build();
	}

	public record Response(int status, HttpHeaders headers, String body) {

		Response(HttpResponse<String> response) {
			this(response.statusCode(), response.headers(), response.body());
		}

		public String header(String name) {
			return this.headers.firstValue(name).orElse(null);
		}

		public String requestId() {
			return header("Rpcnet-Request-Id");
		}

		public JsonNode json() {
			return JsonMapper.shared().readTree(this.body);
		}

		/** Return the {@code detail} of a problem. */
		public String detail() {
			return json().path("detail").asString();
		}

	}

}
