package io.rpcnet.internal.http;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.util.function.ThrowingSupplier;

import io.rpcnet.internal.http.WebVictim.Server;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests that clients which stop reading exhaust neither a worker nor a director with a
 * small heap.
 */
@Tag("whole")
class StalledReaderTests {

	private static final List<String> MEMBER = List.of("--rpcnet.cluster.enabled=true",
			"--rpcnet.cluster.address=127.0.0.1", "--rpcnet.cluster.port=0", "--rpcnet.cluster.ssl.enabled=false",
			"--rpcnet.http.write-timeout=3s", "--rpcnet.server.max-requests-per-connection=5000",
			"--server.tomcat.threads.max=60");

	private final List<RawRequest> requests = new ArrayList<>();

	private final List<WebVictim> victims = new ArrayList<>();

	@TempDir
	private Path directory;

	@AfterEach
	void stop() throws IOException {
		closeRequests();
		this.victims.forEach(WebVictim::close);
	}

	@ParameterizedTest
	@CsvSource({ "TOMCAT, false", "TOMCAT, true", "NETTY, false", "NETTY, true" })
	void nodeKeepsServingAndDisconnectsThem(Server server, boolean director) throws IOException {
		WebVictim node = director ? startDirector(server) : start(server);
		for (String method : List.of("report", "pages")) {
			List<RawRequest> accepted = new ArrayList<>();
			for (int i = 0; i < 12; i++) {
				RawRequest request = call(node, method);
				int status = request.status();
				assertThat(status).isIn(200, 502);
				if (status == 200) {
					accepted.add(request);
				}
			}
			assertThat(node.read("calls")).isZero();
			assertThat(accepted).isNotEmpty();
			await().atMost(SOON).until(() -> accepted.stream().allMatch(RawRequest::isDisconnected));
			await().atMost(SOON).until(() -> call(node, "report").response().body().length() == 8_000_002);
		}
		assertThat(node.log()).doesNotContain(" ERROR ", "\tat ");
	}

	@Test
	void forwardedCallsThatWaitHoldNoThread() throws IOException {
		WebVictim director = startDirector(Server.TOMCAT);
		for (int i = 0; i < 300; i++) {
			call(director, "hold");
		}
		await().atMost(SOON).until(() -> director.read("calls") == 300);
	}

	private WebVictim startDirector(Server server) {
		WebVictim director = start(server, start(Server.TOMCAT).seed(), "--rpcnet.node.role=director",
				"--rpcnet.director.forward=f.*");
		await().atMost(SOON).ignoreExceptions().until(() -> director.read("calls") == 0);
		return director;
	}

	private WebVictim start(Server server, String... more) {
		WebVictim victim = ThrowingSupplier
			.of(() -> new WebVictim(server, this.directory,
					Stream.concat(MEMBER.stream(), Stream.of(more)).toArray(String[]::new)))
			.get();
		this.victims.add(victim);
		victim.port();
		return victim;
	}

	private RawRequest call(WebVictim node, String method) throws IOException {
		RawRequest request = new RawRequest(node.port(), "f.Upload/v1/" + method, RawRequest.length(0),
				"Connection: close");
		this.requests.add(request);
		return request;
	}

	private void closeRequests() throws IOException {
		for (RawRequest request : this.requests) {
			request.close();
		}
	}

}
