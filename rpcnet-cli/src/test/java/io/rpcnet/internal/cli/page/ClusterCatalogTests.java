package io.rpcnet.internal.cli.page;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import io.rpcnet.internal.cli.json.Json;
import io.rpcnet.internal.cli.json.JsonReader;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ClusterCatalog}.
 */
class ClusterCatalogTests {

	private final List<String> requests = new ArrayList<>();

	private final AtomicLong clock = new AtomicLong();

	private final ClusterCatalog catalog = new ClusterCatalog(this::respond, this.clock::get);

	private Json respond(Json node, String contract) {
		this.requests.add(node.at("id").text() + " " + contract);
		return switch (node.at("id").text()) {
			case "down" -> Json.EMPTY.with("status", "UNAVAILABLE").with("message", "Down.");
			case "strict" -> Json.EMPTY.with("status", "PERMISSION_DENIED").with("message", "Denied.");
			default -> node;
		};
	}

	private Json describe(String... ids) {
		return this.catalog.describe(Stream.of(ids)
			.map((id) -> JsonReader.read("""
					{"id": "%s", "label": "%1$s", "state": "UP", "rpcAddress": "%1$s:7945",
					"contracts": [{"name": "Orders", "version": 1}, {"name": "Stock", "version": 2}]}""".formatted(id)))
			.toList());
	}

	@Test
	void contractIsRequestedAgainOnlyWhenItsNodeHasLeft() {
		describe("a", "b");
		describe("c", "a");
		assertThat(describe("b").at("contracts").items()).hasSize(2);
		assertThat(this.requests).containsExactly("a Orders", "a Stock", "b Orders", "b Stock");
	}

	@Test
	void unreachableNodeIsTriedOnceAndThenAnotherOne() {
		assertThat(describe("down", "a").at("missing").items()).isEmpty();
		assertThat(this.requests).containsExactly("down Orders", "a Orders", "a Stock");
	}

	@Test
	void deniedRequestIsRetriedLessOften() {
		describe("strict");
		this.clock.addAndGet(ClusterCatalog.DENIED_RETRY_DELAY.toNanos() - 1);
		describe("strict");
		assertThat(this.requests).containsExactly("strict Orders", "strict Stock");
	}

	@Test
	void failureIsReportedAndRetriedAfterADelay() {
		assertThat(describe("down").at("missing").items().get(0))
			.hasToString("{\"name\":\"Orders\",\"version\":1,\"message\":\"down: Down.\"}");
		assertThat(describe("a").at("contracts").items()).isEmpty();
		this.clock.addAndGet(ClusterCatalog.RETRY_DELAY.toNanos());
		assertThat(describe("a").at("contracts").items()).hasSize(2);
	}

}
