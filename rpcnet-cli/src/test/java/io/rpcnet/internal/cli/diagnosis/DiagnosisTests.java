package io.rpcnet.internal.cli.diagnosis;

import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.rpcnet.cli.json.Json;
import io.rpcnet.cli.json.JsonReader;
import io.rpcnet.cli.page.Runbooks;
import io.rpcnet.internal.cli.report.Check;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Diagnosis}. Each node serves the method {@code <label>.m}.
 */
class DiagnosisTests {

	private static final String LATE = "DEADLINE_EXCEEDED";

	private static Json node(String label, Json... failures) {
		return absent(label, "").with("view",
				Json.EMPTY.with("recent", Json.EMPTY.with("failures", Json.of(List.of(failures)))));
	}

	private static Json absent(String label, String status) {
		return Json.EMPTY.with("node", Json.EMPTY.with("id", label).with("label", label).with("state", "UP"))
			.with("status", status);
	}

	private static Json served(String label, String reason, String status, int millis) {
		return Json.EMPTY.with("side", "server")
			.with("route", label + ".m")
			.with("reason", reason)
			.with("status", status)
			.with("count", 10)
			.with("requests", 10)
			.with("millis", millis);
	}

	private static Json made(String from, String to, String reason, String status, int millis) {
		return served(to, reason, status, millis).with("side", "client").with("peer", to).with("handler", from + ".m");
	}

	private static Diagnosis of(Json... entries) {
		return new Diagnosis(List.of(entries), Instant.EPOCH);
	}

	@ParameterizedTest
	@CsvSource({ "1900, b", "100, a" })
	void timeoutBeginsWhereMostOfTheTimeIsSpent(int nested, String origin) {
		assertThat(of(node("a", served("a", "TIMEOUT", LATE, 2000), made("a", "b", "TIMEOUT", LATE, nested)),
				node("b", served("b", "TIMEOUT", LATE, nested)))
			.json()
			.at("problems")
			.items()).singleElement().extracting((problem) -> problem.at("nodes")).hasToString("[\"" + origin + "\"]");
	}

	@Test
	void handlersThatAllWaitForAnotherNodeAreNotTheOrigin() {
		assertThat(of(node("a", served("a", "TIMEOUT", LATE, 2000), served("a", "LIMIT", "RESOURCE_EXHAUSTED", 0),
				made("a", "b", "TIMEOUT", LATE, 300)), node("b", served("b", "TIMEOUT", LATE, 300)))
			.lines()).containsExactly("\u2715 b.m times out on b: 100%, DEADLINE_EXCEEDED", "  Affects a (a.m)");
	}

	@ParameterizedTest
	@CsvSource({ "contracts.a.methods.m.max-concurrent-requests, a.m", "contracts[a].max-concurrent-requests, a.other",
			"threads, b.m" })
	void limitIsExplainedOnlyByTheCallsThatCountTowardsIt(String property, String busiest) {
		Json rejected = served("a", "LIMIT", "RESOURCE_EXHAUSTED", 0).with("oneWay", Json.of(true))
			.with("subject", "rpcnet.server.handlers." + property);
		Json recent = Json.EMPTY.with("failures", Json.of(List.of(rejected)))
			.with("methods", Json.of(List.of(inFlight("a.m", 2), inFlight("a.other", 3), inFlight("b.m", 4))));
		assertThat(of(absent("a", "").with("view", Json.EMPTY.with("recent", recent))).lines())
			.anyMatch((line) -> line.contains("calls of " + busiest + " are in flight"));
	}

	private static Json inFlight(String route, int calls) {
		return Json.EMPTY.with("route", route).with("inFlight", calls);
	}

	@Test
	void nodesThatShareTheDeadlineAreBothNamed() {
		assertThat(of(node("a", served("a", "TIMEOUT", LATE, 2000), made("a", "b", "TIMEOUT", LATE, 800)),
				node("b", served("b", "TIMEOUT", LATE, 800)))
			.lines()
			.toString()).contains("a.m times out", "b.m times out", "Its own calls of b.m also fail, after 800 ms");
	}

	@ParameterizedTest
	@CsvSource({ "10, ! Callers stop waiting", "20, No problems" })
	void cancellationsAreAWarningIfTheyAreTheRule(int requests, String line) {
		assertThat(of(node("a", served("a", "CANCELLED", "CANCELLED", 500).with("requests", requests))).lines()).first()
			.asString()
			.startsWith(line);
	}

	@Test
	void nodeThatMissesTheQueryIsOnlyUnknownUntilGossipSuspectsIt() {
		Json suspicious = absent("a", "").with("view", Json.EMPTY.with("suspected", Json.ofStrings(List.of("b"))));
		assertThat(of(node("a"), absent("b", LATE)).lines()).first()
			.asString()
			.startsWith("No problems found on 1 of 2");
		assertThat(of(suspicious, absent("b", LATE)).lines()).first()
			.asString()
			.startsWith("\u2715 b does not respond");
	}

	@ParameterizedTest
	@EnumSource
	void runbookExists(Runbook runbook) {
		assertThat(Runbooks.find(runbook.id)).isNotNull();
	}

	@Test
	void contractOfAFailedNodeIsNamedWithoutCalls() {
		assertThat(of(absent("a", "").with("view",
				JsonReader.read("{\"failed\": [{\"label\": \"b\", \"contracts\": [\"Stock\"]}]}")))
			.lines())
			.startsWith("\u2715 b has failed and has not rejoined", "! No node serves Stock. It was last served by b");
	}

	@Test
	void cycleIsOneProblem() {
		assertThat(of(node("a", served("a", "TIMEOUT", LATE, 900), made("a", "b", "TIMEOUT", LATE, 890)),
				node("b", served("b", "TIMEOUT", LATE, 890), made("b", "a", "TIMEOUT", LATE, 880)))
			.lines()).hasSize(2).first().asString().contains("cycle of a.m, b.m");
	}

	@Test
	void denialsBelongToTheCallerThatCannotRenewItsToken() {
		assertThat(of(node("a", made("a", "b", "TOKEN", "UNAUTHENTICATED", 1)),
				node("b", served("b", "DENIED", "UNAUTHENTICATED", 1)))
			.lines()).hasSize(2).first().asString().contains("a cannot get a token");
	}

	@ParameterizedTest
	@CsvSource({ "UNIMPLEMENTED, older RpcNet version", "NOT_FOUND, older RpcNet version",
			"UNAUTHENTICATED, access denied" })
	void originBehindANodeWithoutAReportIsUnknown(String status, String reason) {
		Diagnosis diagnosis = of(node("a", made("a", "b", "REMOTE", "INTERNAL", 1)), absent("b", status));
		assertThat(diagnosis.lines()).contains("  Origin unknown: b (" + reason + ")");
		assertThat(diagnosis.json().at("problems").items()).singleElement()
			.extracting((problem) -> problem.at("nodes"))
			.hasToString("[]");
		assertThat(of(node("a"), absent("b", status)).check().result()).isEqualTo(Check.Result.UNKNOWN);
	}

	@Test
	void unresponsiveNodeExplainsTheTimeoutsOfItsCallers() {
		assertThat(of(node("a", made("a", "b", "TIMEOUT", LATE, 2000)), absent("b", LATE)).lines())
			.startsWith("\u2715 b does not respond: ", "  Affects a (a.m)");
	}

	@ParameterizedTest
	@CsvSource({ "3, 59, 0, NO", "3, 60, 0, YES", "2, 2, 0, YES", "50, 100, 50, YES", "50, 52, 2, NO" })
	void rareAndEndedFailuresAreNoProblem(int count, int requests, int later, Check.Result result) {
		assertThat(of(node("a",
				served("a", "EXCEPTION", "INTERNAL", 1).with("count", count)
					.with("requests", requests)
					.with("later", later)
					.with("age", 6)))
			.check()
			.result()).isEqualTo(result);
	}

	@ParameterizedTest
	@ValueSource(strings = { "LIMIT", "UNKNOWN_METHOD" })
	void rejectionsThatOtherNodesTookOverAreNoFailures(String reason) {
		assertThat(of(node("a", served("a", reason, "UNIMPLEMENTED", 0))).check().result()).isEqualTo(Check.Result.YES);
		assertThat(
				of(node("a", served("a", reason, "UNIMPLEMENTED", 0).with("oneWay", Json.of(true)))).check().result())
			.as("one-way calls are lost")
			.isEqualTo(Check.Result.NO);
	}

	@Test
	void unresponsiveNodeAtAFixedAddressIsOneProblem() {
		Json frozen = absent("b", LATE);
		assertThat(of(node("a", made("a", "b", "TIMEOUT", LATE, 2000).with("peer", "b:1")),
				frozen.with("node", frozen.at("node").with("rpcAddress", "b:1")))
			.lines()).containsExactly("\u2715 b does not respond: ", "  Affects a (a.m)", "? Unknown (no response): b");
	}

	@Test
	void workersOfOneDirectorAreUnknownAlthoughAnotherHasReportedAsMany() {
		Json view = node("a").at("view").with("attached", 1);
		assertThat(of(node("a").with("view", view), node("attached/w/1"),
				node("b").with("view", view.with("attachedMissing", Json.of(true))))
			.unknown()).containsExactly("Unknown (no report): the attached workers of b");
	}

	@Test
	void nodeThatHasNotJoinedIsNamed() {
		assertThat(of(absent("web", "").with("view", Json.EMPTY.with("notJoined", "No seed."))).lines())
			.contains("\u2715 web has not joined the cluster. No seed.");
	}

	@Test
	void failingCallerIsNeverOverlookedWhateverOthersReport() {
		List<String> reasons = List.of("EXCEPTION", "TIMEOUT", "TIMEOUT", "LIMIT", "DENIED", "UNKNOWN_METHOD", "NESTED",
				"REMOTE", "LOST", "NO_NODE", "TOKEN", "%s");
		for (int seed = 0; seed < 500; seed++) {
			Random random = new Random(seed);
			Stream<Json> others = Stream.of("0", "1", "2")
				.map((label) -> node(label,
						Stream
							.generate(() -> made(label, String.valueOf(random.nextInt(4)),
									reasons.get(random.nextInt(reasons.size())), LATE, random.nextInt(2000))
								.with("side", List.of("client", "server", "forward").get(random.nextInt(3)))
								.with("count", random.nextInt(12) - 1)
								.with("requests", random.nextInt(500)))
							.limit(12)
							.toArray(Json[]::new)));
			Diagnosis diagnosis = of(Stream.concat(others, Stream.of(node("a", made("a", "0", "TIMEOUT", LATE, 2000))))
				.toArray(Json[]::new));
			assertThat(diagnosis.json().toString()).as("seed %d", seed).contains("[\"a\",\"0\"]");
		}
	}

}
