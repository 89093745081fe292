package io.rpcnet.behaviour.http;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

import io.rpcnet.behaviour.HttpCaller;
import io.rpcnet.behaviour.HttpCaller.Response;
import io.rpcnet.behaviour.Ledger;
import io.rpcnet.behaviour.Model;
import io.rpcnet.behaviour.TestNodes;
import io.rpcnet.security.TestIssuer;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

/**
 * Tests HTTP calls to a worker and through a director, when the nodes have a request
 * limit and a short default timeout, and do not enforce access rules.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class HttpNodeSettingsTests {

	private final Ledger ledger = new Ledger();

	private final FixedRegion region = new FixedRegion(this.ledger);

	private final TestIssuer issuer = new TestIssuer();

	private final Map<String, ConfigurableApplicationContext> nodes = new HashMap<>();

	@BeforeAll
	void startNodes() {
		String[] arguments = { this.issuer.settings()[0], this.issuer.settings()[1], "--rpcnet.security.enforce=false",
				"--rpcnet.security.default-rule=permit", "--rpcnet.server.max-concurrent-requests=1",
				"--rpcnet.client.timeout=200ms" };
		ConfigurableApplicationContext worker = this.region.start(TestNodes.ShopApplication.class, WebStack.WEBFLUX,
				arguments);
		this.region.join(worker, "behaviour.Jobs");
		this.region.join(worker, "behaviour.Vault");
		this.nodes.putAll(Map.of("worker", worker, "director", this.region.startDirector(WebStack.MVC, arguments)));
	}

	@AfterAll
	void closeNodes() {
		this.region.close();
		this.issuer.close();
	}

	@ParameterizedTest
	@ValueSource(strings = { "worker", "director" })
	void callerStillNeedsAValidToken(String node) {
		assertThat(call(node, "Vault/v1/open", "anonymous").block(SOON).status()).isEqualTo(401);
		assertThat(call(node, "Vault/v1/open", "anonymous", "Authorization", "Bearer forged").block(SOON).status())
			.isEqualTo(401);
		assertThat(this.ledger.executions("anonymous")).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "worker", "director" })
	void callerNeedsNoPermission(String node) {
		assertThat(
				call(node, "Vault/v1/open", "any", "Authorization", "Bearer " + this.issuer.token()).block(SOON).body())
			.isEqualTo("\"alice\"");
	}

	@ParameterizedTest
	@ValueSource(strings = { "worker", "director" })
	void callWithoutTimeoutHeaderEndsAtTheDefaultTimeout(String node) {
		this.ledger.holdUntil("endless", Mono.never());
		assertThat(
				new HttpCaller(this.nodes.get(node)).post("behaviour.Jobs/v1/request", "{\"id\":\"endless\"}").status())
			.isEqualTo(504);
		awaitFreeSlot(node);
	}

	@ParameterizedTest
	@ValueSource(strings = { "worker", "director" })
	void callAboveTheRequestLimitIs429(String node) {
		Sinks.Empty<Void> release = Sinks.empty();
		String id = this.ledger.newId(Model.REQUEST_RESPONSE);
		this.ledger.holdUntil(id, release.asMono());
		CompletableFuture<Response> held = call(node, "Jobs/v1/request", id).toFuture();
		this.ledger.awaitStart(id);
		List<Response> rejected = Flux
			.concat(call(node, "Jobs/v1/request", "rejected"), call(node, "Jobs/v1/oneWay", "rejected"))
			.collectList()
			.block(SOON);
		release.tryEmitEmpty();
		assertThat(rejected).extracting(Response::status, (response) -> response.header("Retry-After"))
			.containsOnly(tuple(429, "1"));
		assertThat(held).succeedsWithin(SOON).extracting(Response::status).isEqualTo(200);
		assertThat(this.ledger.executions("rejected")).isEmpty();
	}

	// Tomcat notices a lost client only when it writes, so this uses the WebFlux node
	@Test
	void whenClientDisconnectsThenCallIsCancelled() {
		CompletableFuture<Void> cancellation = new CompletableFuture<>();
		this.ledger.holdUntil("abandoned", Mono.<Void>never().doOnCancel(() -> cancellation.complete(null)));
		Disposable call = call("worker", "Jobs/v1/request", "abandoned").subscribe();
		this.ledger.awaitStart("abandoned");
		call.dispose();
		assertThat(cancellation).succeedsWithin(SOON);
		awaitFreeSlot("worker");
	}

	private void awaitFreeSlot(String node) {
		await().until(() -> call(node, "Jobs/v1/request", "probe").block(SOON).status() == 200);
	}

	private Mono<Response> call(String node, String path, String id, String... more) {
		String[] headers = Stream.concat(Stream.of("Rpcnet-Timeout", "300000"), Stream.of(more)).toArray(String[]::new);
		return new HttpCaller(this.nodes.get(node)).send("behaviour." + path, "{\"id\":\"%s\"}".formatted(id), headers);
	}

}
