package io.rpcnet.sample.worker;

import java.nio.charset.StandardCharsets;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.http.HttpHeaders;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcContract;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.test.AutoConfigureRpcTest;
import io.rpcnet.test.WithRpcCaller;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Starts the worker and calls it as another team would.
 */
@Tag("slow")
@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT, properties = "rpcnet.node.label=worker-#{3+4}")
@AutoConfigureRpcTest
class SampleWorkerApplicationTests {

	@LocalServerPort
	private int port;

	@Autowired
	private Counter counter;

	@Test
	@WithRpcCaller(permissions = "compute:execute")
	void wordsAreCountedForOthers() {
		Counts counts = this.counter.count("One two, one.".getBytes(StandardCharsets.UTF_8)).block();
		assertThat(counts.worker()).isEqualTo("worker-#{3+4}");
		assertThat(counts.words()).containsExactlyInAnyOrder("one", "two");
		assertThat(counts.counts().get(counts.words().indexOf("one"))).isEqualTo(2);
	}

	@Test
	void healthIsServedForManagement() {
		assertThat(health("")).contains("\"UP\"");
		assertThat(health("/liveness")).contains("\"UP\"");
		assertThat(health("/readiness")).contains("\"UP\"");
	}

	@Test
	void operatorsResumeTheNodeAndPagesOfOthersDoNot() {
		assertThat(resume("application/json", null)).isEqualTo(200);
		assertThat(resume(null, "http://localhost:" + this.port)).isEqualTo(200);
		assertThat(resume("application/json", "https://page.example.com")).isEqualTo(403);
	}

	private int resume(String contentType, String origin) {
		return WebClient.create("http://localhost:" + this.port + "/actuator/rpcnet/resume")
			.post()
			.headers((headers) -> {
				headers.set(HttpHeaders.CONTENT_TYPE, contentType);
				headers.set(HttpHeaders.ORIGIN, origin);
			})
			.exchangeToMono((response) -> response.toBodilessEntity())
			.block()
			.getStatusCode()
			.value();
	}

	private String health(String group) {
		return WebClient.create("http://localhost:" + this.port + "/actuator/health" + group)
			.get()
			.retrieve()
			.bodyToMono(String.class)
			.block();
	}

	@RpcContract(name = "text.WordCount")
	interface Counter {

		Mono<Counts> count(byte[] chunk);

	}

	record Counts(String worker, List<String> words, List<Integer> counts) {
	}

	@TestConfiguration(proxyBeanMethods = false)
	@ImportRpcClients(types = Counter.class)
	static class ClientConfiguration {

	}

}
