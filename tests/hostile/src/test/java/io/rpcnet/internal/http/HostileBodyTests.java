package io.rpcnet.internal.http;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.rpcnet.internal.http.RawRequest.Response;
import io.rpcnet.internal.http.WebVictim.Server;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

/**
 * Tests that a node with a small heap rejects harmful request bodies, continues to serve
 * and releases their memory.
 */
@Tag("slow")
class HostileBodyTests {

	private static final String NAME = "{\"item\":{\"name\":\"";

	/** A euro sign in UTF-8 doubles the memory that the decoded string takes. */
	private static final String END = "\u00e2\u0082\u00ac\"}}";

	private static final String LARGEST = NAME + "x".repeat(WebVictim.MAX_PAYLOAD - NAME.length() - END.length()) + END;

	private static final int SLICE = 64 * 1024;

	private static final Map<Server, WebVictim> victims = new EnumMap<>(Server.class);

	private static final Map<WebVictim, Long> freeMemory = new HashMap<>();

	private final List<RawRequest> requests = new ArrayList<>();

	@BeforeAll
	static void start(@TempDir Path directory) throws IOException {
		for (Server server : Server.values()) {
			victims.put(server, new WebVictim(server, directory));
		}
		for (WebVictim victim : victims.values()) {
			freeMemory.put(victim, victim.read("freeMemory"));
		}
		assertThat(victims.get(Server.NETTY).log()).contains("Netty started");
	}

	@AfterEach
	void nodesServeAndHaveReleasedAllMemory() throws IOException {
		closeRequests();
		for (WebVictim victim : victims.values()) {
			awaitReleasedMemory(victim);
			assertThat(victim.loggedErrors()).isEmpty();
		}
	}

	@AfterAll
	static void stop() {
		victims.values().forEach(WebVictim::close);
	}

	@ParameterizedTest
	@EnumSource
	void largestBodyIsAccepted(Server server) throws IOException {
		assertThat(post(server, LARGEST).status()).isEqualTo(200);
		awaitReleasedMemory(victims.get(server));
		assertThat(store(server, RawRequest.CHUNKED).sendChunk(LARGEST).sendChunk("").response().status())
			.isEqualTo(200);
	}

	@ParameterizedTest
	@EnumSource
	void declaredOversizeIsRejectedBeforeBodyArrives(Server server) throws IOException {
		for (long size : List.of(WebVictim.MAX_PAYLOAD + 1L, 1L << 40)) {
			assertTooLarge(store(server, RawRequest.length(size)).response());
		}
	}

	@ParameterizedTest
	@EnumSource
	void chunkedOversizeIsRejectedBeforeBodyEnds(Server server) throws IOException {
		assertTooLarge(store(server, RawRequest.CHUNKED).sendChunk(LARGEST).sendChunk(" ").response());
	}

	@ParameterizedTest
	@EnumSource
	void clientThatNeverStopsSendingIsDisconnected(Server server) throws IOException {
		RawRequest request = store(server, RawRequest.length(1L << 40));
		String slice = " ".repeat(SLICE);
		assertThatIOException().isThrownBy(() -> await().pollInterval(Duration.ofMillis(10))
			.atMost(SOON)
			.until(() -> request.send(slice) == null));
	}

	@ParameterizedTest
	@EnumSource
	void whenLargeBodiesTogetherExceedHeapThenSomeAreRejected(Server server) throws IOException {
		for (int i = 0; i < 40; i++) {
			store(server, RawRequest.length(WebVictim.MAX_PAYLOAD));
		}
		for (int offset = 0; offset < WebVictim.MAX_PAYLOAD; offset += SLICE) {
			for (RawRequest request : this.requests) {
				request.sendUntilResponse(LARGEST.substring(offset, offset + SLICE));
			}
		}
		List<Response> responses = responses();
		// On a busy machine, an admitted body may exceed the read timeout
		assertThat(responses).extracting(Response::status)
			.isSubsetOf(200, 408, 503)
			.containsAnyOf(200, 408)
			.contains(503);
		assertThat(responses).filteredOn((response) -> response.status() == 503).allSatisfy((response) -> {
			assertThat(response.headers()).containsKey("Retry-After");
			assertThat(response.body()).contains("\"retryable\":true");
		});
	}

	@ParameterizedTest
	@EnumSource
	void declaredLengthTakesNoMemory(Server server) throws IOException {
		// More than the heap, but too few to occupy Tomcat's threads until the read
		// timeout
		for (int i = 0; i < 100; i++) {
			store(server, RawRequest.length(WebVictim.MAX_PAYLOAD)).send(NAME);
		}
		assertThat(store(server, RawRequest.length(LARGEST.length())).send(LARGEST).response().status()).isEqualTo(200);
	}

	@ParameterizedTest
	@EnumSource
	void deepNestingIsRejected(Server server) throws IOException {
		assertBadRequest(post(server, "{\"item\":" + "[".repeat(WebVictim.MAX_PAYLOAD - 8)), "nested too deeply");
		assertBadRequest(post(server, "{\"item\":".repeat(WebVictim.MAX_PAYLOAD / 8)), "nested too deeply");
	}

	@ParameterizedTest
	@EnumSource
	void wideJsonBuildsNoTree(Server server) throws IOException {
		String objects = "[" + "{},".repeat(WebVictim.MAX_PAYLOAD / 4) + "{}]";
		String fields = IntStream.range(0, WebVictim.MAX_PAYLOAD / 16)
			.mapToObj((index) -> "\"n" + index + "\":[],")
			.collect(Collectors.joining());
		assertThat(post(server, "{\"item\":" + objects + "}").body()).contains("decoded form is too large");
		assertBadRequest(post(server, "{\"item\":[" + "{},".repeat(10_000) + "{}]}"), "at 'item'");
		assertBadRequest(post(server, "{" + fields + "\"item\":null}"), "'n0' is unknown");
		assertThat(post(server, "{\"item\":{" + fields + "\"name\":\"tea\"}}").body()).isEqualTo("3");
	}

	@ParameterizedTest
	@EnumSource
	void malformedJsonIsRejected(Server server) throws IOException {
		assertBadRequest(post(server, LARGEST.substring(0, WebVictim.MAX_PAYLOAD - 1)), "not valid JSON");
		assertBadRequest(post(server, NAME + "\u00ff\u00fe" + END), "not valid JSON in UTF-8");
		assertBadRequest(post(server, "{\"item\":" + "9".repeat(1_000_000) + "}"), "too long a number");
		assertBadRequest(post(server, "{\"" + "n".repeat(1_000_000) + "\":1}"), "too long a number or name");
	}

	@ParameterizedTest
	@EnumSource
	void truncatedOrMisframedBodyCallsNothing(Server server) throws IOException {
		long calls = victims.get(server).read("calls");
		store(server, RawRequest.length(10)).shutdownOutput();
		store(server, RawRequest.length(10)).send("{}").shutdownOutput();
		store(server, RawRequest.length(WebVictim.MAX_PAYLOAD)).send(LARGEST.substring(0, 100_000)).shutdownOutput();
		store(server, RawRequest.CHUNKED).sendChunk("{}").shutdownOutput();
		store(server, RawRequest.CHUNKED).sendChunk("{}").send("no size\r\n");
		for (RawRequest request : this.requests) {
			assertThat(request.rest()).as("Request %d", this.requests.indexOf(request)).matches("(?s)|HTTP/1.1 400.*");
		}
		assertThat(victims.get(server).read("calls")).isEqualTo(calls);
	}

	@ParameterizedTest
	@EnumSource
	void connectionResetDuringBodyIsNoError(Server server) throws IOException {
		for (int i = 0; i < 10; i++) {
			RawRequest request = store(server, RawRequest.length(WebVictim.MAX_PAYLOAD), "Expect: 100-continue");
			assertThat(request.response().status()).isEqualTo(100);
			request.send(NAME).reset();
		}
		assertThat(post(server, "{}").status()).isEqualTo(200);
		assertThat(victims.get(server).loggedErrors()).isEmpty();
	}

	@ParameterizedTest
	@EnumSource
	void clientMayWaitForContinue(Server server) throws IOException {
		RawRequest request = store(server, RawRequest.length(2), "Expect: 100-continue");
		assertThat(request.response().status()).isEqualTo(100);
		assertThat(request.send("{}").response().status()).isEqualTo(200);
	}

	// One test for both servers, so that the read timeout passes only once
	@Test
	void slowBodiesAreRejected() throws IOException {
		List<RawRequest> dripping = new ArrayList<>();
		for (Server server : Server.values()) {
			store(server, RawRequest.length(10));
			store(server, RawRequest.CHUNKED).sendChunk(LARGEST.substring(0, 100_000));
			dripping.add(store(server, RawRequest.length(WebVictim.MAX_PAYLOAD)));
		}
		await().atMost(SOON).until(() -> drip(dripping));
		assertThat(responses()).allSatisfy((response) -> {
			assertThat(response.status()).isEqualTo(408);
			assertThat(response.body()).contains("rpcnet.http.read-timeout");
		});
		for (RawRequest request : dripping) {
			await("the end of a request that continues to send").atMost(SOON).until(request::isDisconnected);
		}
		for (RawRequest request : this.requests) {
			assertThat(request.rest()).isEmpty();
		}
	}

	/** Send a byte of each request that has no response, and return whether all have. */
	private static boolean drip(List<RawRequest> requests) throws IOException {
		boolean done = true;
		for (RawRequest request : requests) {
			request.sendUntilResponse(" ");
			done &= request.hasResponse();
		}
		return done;
	}

	private RawRequest store(Server server, String... headers) throws IOException {
		RawRequest request = victims.get(server).store(headers);
		this.requests.add(request);
		return request;
	}

	private Response post(Server server, String body) throws IOException {
		// The previous request releases its memory only after its response
		awaitReleasedMemory(victims.get(server));
		return store(server, RawRequest.length(body.length())).send(body).response();
	}

	private List<Response> responses() throws IOException {
		List<Response> responses = new ArrayList<>();
		for (RawRequest request : this.requests) {
			responses.add(request.response());
		}
		return responses;
	}

	private void closeRequests() throws IOException {
		for (RawRequest request : this.requests) {
			request.close();
		}
	}

	private static void awaitReleasedMemory(WebVictim victim) {
		await().pollDelay(Duration.ZERO)
			.atMost(SOON)
			.untilAsserted(() -> assertThat(victim.read("freeMemory")).isEqualTo(freeMemory.get(victim)));
	}

	private static void assertTooLarge(Response response) {
		assertThat(response.status()).isEqualTo(413);
		assertThat(response.headers()).containsEntry("Connection", "close");
		assertThat(response.body()).contains("rpcnet.server.max-payload-size");
	}

	private static void assertBadRequest(Response response, String cause) {
		assertThat(response.body()).contains(cause).hasSizeLessThan(1000);
		assertThat(response.status()).isEqualTo(400);
	}

}
