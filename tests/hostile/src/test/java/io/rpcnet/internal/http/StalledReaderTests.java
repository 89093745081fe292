package io.rpcnet.internal.http;

import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.rpcnet.internal.http.WebVictim.Server;
import io.rpcnet.transport.Concurrently;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests that clients which stop reading exhaust neither a worker nor a director with a
 * small heap, and that clients which leave cause no error.
 */
@Tag("slow")
class StalledReaderTests {

	private static final List<String> MEMBER = List.of("--rpcnet.cluster.enabled=true",
			"--rpcnet.cluster.address=127.0.0.1", "--rpcnet.cluster.port=0", "--rpcnet.cluster.ssl.enabled=false",
			"--rpcnet.http.write-timeout=3s", "--rpcnet.client.timeout=10m",
			"--rpcnet.server.max-requests-per-connection=5000", "--server.tomcat.threads.max=60",
			"--server.tomcat.accept-count=2000");

	private static final int HELD_CALLS = 2000;

	/** The nodes are shared, because their start takes most of the time. */
	private static final List<WebVictim> nodes = new ArrayList<>();

	private static final Map<Server, WebVictim> workers = new EnumMap<>(Server.class);

	/** Each director has a separate worker, so that tests can stall both at once. */
	private static final Map<Server, WebVictim> directors = new EnumMap<>(Server.class);

	@TempDir
	private static Path directory;

	private final List<RawRequest> requests = new CopyOnWriteArrayList<>();

	@BeforeAll
	static void start() throws IOException {
		for (Server server : Server.values()) {
			workers.put(server, startNode(server, WebVictim.SMALL_HEAP));
		}
		for (Server server : Server.values()) {
			directors.put(server, startDirector(server, WebVictim.SMALL_HEAP));
		}
		directors.values().forEach(StalledReaderTests::awaitWorker);
	}

	@AfterAll
	static void stop() {
		nodes.forEach(WebVictim::close);
	}

	// Both servers at once, so that their write timeouts pass at the same time
	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void nodeKeepsServingAndDisconnectsThem(boolean director) {
		Concurrently.forEach(List.of(Server.values()), (server) -> {
			WebVictim node = (director ? directors : workers).get(server);
			assertSurvivesStalledReaders(node, "report");
			assertSurvivesStalledReaders(node, "pages");
		});
	}

	private void assertSurvivesStalledReaders(WebVictim node, String method) throws IOException {
		List<RawRequest> accepted = new ArrayList<>();
		for (int i = 0; i < 12; i++) {
			Stalled stalled = readOnlyStatus(node, method);
			assertThat(stalled.status()).isIn(200, 502);
			if (stalled.status() == 200) {
				accepted.add(stalled.request());
			}
		}
		assertThat(node.read("calls")).isZero();
		assertThat(accepted).isNotEmpty();
		await().atMost(SOON).until(() -> accepted.stream().allMatch(RawRequest::isDisconnected));
		assertRecovers(node);
	}

	@ParameterizedTest
	@CsvSource({ "TOMCAT, false", "TOMCAT, true", "NETTY, false", "NETTY, true" })
	void clientsThatDisconnectCauseNoErrorLog(Server server, boolean director) throws IOException {
		WebVictim node = (director ? directors : workers).get(server);
		for (int i = 0; i < 5; i++) {
			node.store(RawRequest.length(100)).send("{").close();
			for (String method : List.of("report", "pages", "ticks")) {
				readOnlyStatus(node, method);
				closeRequests();
			}
		}
		await().atMost(SOON).until(() -> node.read("open") == 0);
		call(node, "hold");
		await().atMost(SOON).until(() -> node.read("open") == 1);
		closeRequests();
		assertRecovers(node);
	}

	@Test
	void forwardedCallsThatWaitHoldNoThread() throws IOException {
		// Tomcat needs buffers for each open request
		WebVictim director = startDirector(Server.TOMCAT, "512m");
		awaitWorker(director);
		for (int i = 0; i < HELD_CALLS; i++) {
			call(director, "hold");
		}
		await().atMost(SOON).until(() -> director.read("open") == HELD_CALLS);
		assertThat(director.threads()).isPositive().isLessThan(HELD_CALLS / 4);
		assertRecovers(director);
		for (RawRequest request : this.requests.subList(0, HELD_CALLS)) {
			assertThat(request.response().body()).isEqualTo("\"released\"");
		}
	}

	// On a busy machine, the write timeout may elapse before the node has sent the status
	private Stalled readOnlyStatus(WebVictim node, String method) {
		return await().atMost(SOON)
			.pollDelay(Duration.ZERO)
			.ignoreExceptionsInstanceOf(EOFException.class)
			.until(() -> {
				RawRequest request = call(node, method);
				return new Stalled(request, request.status());
			}, Objects::nonNull);
	}

	private void assertRecovers(WebVictim node) {
		await().atMost(SOON).until(() -> node.read("release") == 0 && node.read("open") == 0);
		// On a busy machine, this reader may also miss the write timeout
		await().atMost(SOON)
			.ignoreExceptionsInstanceOf(IOException.class)
			.until(() -> call(node, "report").response().body().length() == 8_000_002);
		assertThat(node.loggedErrors()).isEmpty();
	}

	private static WebVictim startDirector(Server server, String heap) throws IOException {
		return startNode(server, heap, workers.get(server).seed(), "--rpcnet.node.role=director",
				"--rpcnet.director.forward=f.*");
	}

	private static void awaitWorker(WebVictim director) {
		director.port();
		await().atMost(SOON).ignoreExceptions().until(() -> director.read("calls") == 0);
	}

	private static WebVictim startNode(Server server, String heap, String... more) throws IOException {
		WebVictim node = new WebVictim(server, heap, directory,
				Stream.concat(MEMBER.stream(), Stream.of(more)).toArray(String[]::new));
		nodes.add(node);
		return node;
	}

	private RawRequest call(WebVictim node, String method) throws IOException {
		RawRequest request = new RawRequest(node.port(), "f.Upload/v1/" + method, RawRequest.length(0),
				"Connection: close");
		this.requests.add(request);
		return request;
	}

	@AfterEach
	void closeRequests() throws IOException {
		for (RawRequest request : this.requests) {
			request.close();
		}
	}

	private record Stalled(RawRequest request, int status) {
	}

}
