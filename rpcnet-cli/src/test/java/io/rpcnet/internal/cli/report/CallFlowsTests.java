package io.rpcnet.internal.cli.report;

import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import io.rpcnet.internal.cli.json.Json;
import io.rpcnet.internal.cli.json.JsonReader;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link CallFlows}.
 */
class CallFlowsTests {

	@Test
	void nodeWithoutAListenerShowsDeniedCallsAndThoseWithoutANode() {
		Json summary = JsonReader
			.read("""
					{"time": "2026-01-01T00:00:01Z", "sent": [{"node": "stock", "requests": 10, "failures": 5, "refusals": 5}],
					"recent": {"millis": 30000, "failures": [{"side": "client", "reason": "NO_NODE", "count": 90}]}}""");
		NodeCalls calls = new NodeCalls(Json.EMPTY.with("time", "2026-01-01T00:00:00Z"),
				NodeCalls.merge(Json.NULL, summary));
		assertThat(new CallFlows(List.of(Json.EMPTY.with("node", Json.EMPTY.with("label", "shop"))), (entry) -> calls)
			.table()
			.lines()).map((line) -> line.replaceAll(" +", " "))
			.contains("shop stock 10 50 % -", "shop (no node) 3 100 % -");
	}

	private static final String ORDERS = node("orders", """
			"callers": [{"name": "shop", "requests": 10,
			"nodes": [{"id": "id-web", "requests": 5}, {"id": "id-unknown", "requests": 1}]}]""");

	private static String node(String label, String view) {
		return """
				{"node": {"id": "id-%s", "label": "%1$s"}, "view": {"time": "2026-01-31T09:30:01Z", %s}}"""
			.formatted(label, view);
	}

	private static List<String> flows(String... nodes) {
		Json before = Json.EMPTY.with("time", "2026-01-31T09:30:00Z");
		return new CallFlows(Stream.of(nodes).map(JsonReader::read).toList(),
				(entry) -> new NodeCalls(before, entry.at("view")))
			.table()
			.lines()
			.stream()
			.skip(1)
			.map((line) -> line.replaceAll(" +", " "))
			.toList();
	}

	@Test
	void memberWithoutAListenerIsNamedAndOthersAppearUnderTheirCertificate() {
		assertThat(flows(ORDERS, node("web", "\"sent\": []"))).containsExactly("web orders 5 - -", "shop orders 5 - -");
	}

	@Test
	void rareCallsHaveARate() {
		Json start = Json.EMPTY.with("time", "2026-01-31T09:30:00Z");
		assertThat(new NodeCalls(start, start.with("time", "2026-01-31T09:30:02.100Z")).perSecond(1)).isEqualTo("0.5");
	}

	@Test
	void callsWithoutALatencyAreNotReportedAsSlow() {
		Json sent = JsonReader.read("{\"requests\": 10, \"within\": {\"5\": 9, \"1000\": 9}}");
		assertThat(CallStatistics.of(List.of(sent)).slowest()).isEmpty();
		assertThat(CallStatistics.of(List.of(sent.with("timed", sent.at("requests")))).slowest())
			.isEqualTo("> 1000 ms");
	}

	@Test
	void whenBothSidesReportACallThenItAppearsOnce() {
		assertThat(flows(ORDERS, node("web", "\"sent\": [{\"node\": \"orders\", \"requests\": 5}]")))
			.containsExactly("shop orders 5 - -", "web orders 5 0 % -");
	}

	@Test
	void whenAMemberCallsAnAddressThenTheCallAppearsOnceWithTheCalledNode() {
		assertThat(flows(ORDERS, node("web", "\"sent\": [{\"node\": \"balancer:7945\", \"requests\": 5}]")))
			.containsExactly("web orders 5 - -", "shop orders 5 - -");
	}

}
