package io.rpcnet.internal.cli.diagnosis;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.rpcnet.internal.cli.json.Json;
import io.rpcnet.internal.cli.json.JsonReader;
import io.rpcnet.internal.cli.page.Runbooks;
import io.rpcnet.internal.cli.report.Check;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Diagnosis}. Each node serves the method {@code <label>.m}.
 */
class DiagnosisTests {

	private static final String LATE = "DEADLINE_EXCEEDED";

	private static final String THREADS = "rpcnet.server.handlers.max-threads";

	private static final String STUCK = "'busy': [{'route': 'a.m', 'count': 20, 'overdue': 20, 'millis': 61000, 'places': [{'detail': 'Cache.get', 'lockOwner': {'detail': 'refresher'}}]}]";

	private static final String NESTED = "'methods': [{'side': 'server', 'route': 'a.m', 'requests': 10, 'failures': %s, 'millis': 20000}], 'nested': [{'route': 'b.m', 'handler': 'a.m', 'requests': %s, 'millis': 19000}]";

	private static final String QUERY = "Driver.read(D:1) via Statement.execute from A.m(A:1)";

	private static final String BORROW = "Bag.borrow(B:1) via HikariPool.getConnection from A.load(A:2)";

	private static final String REFUSED = "%s: No connection (cause: ConnectException: Connection refused), in Net.open(N:1) from Source.get(S:1), called by Pool.add(P:1), wrapped in %s";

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

	/** Add fields to the recent calls of a node, as JSON with single quotes. */
	private static Json with(Json node, String fields) {
		Map<String, Json> recent = new HashMap<>(node.at("view").at("recent").fields());
		recent.putAll(JsonReader.read("{'millis': 30000, %s}".formatted(fields).replace('\'', '"')).fields());
		return node.with("view", Json.EMPTY.with("recent", Json.object(recent)));
	}

	private static Json queued(String label) {
		return served(label, "LIMIT", LATE, 2000).with("route", label + ".healthy").with("subject", THREADS);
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
	void timeoutsInAQueueOfTheApplicationNameBothRemedies() {
		Json node = node("a", served("a", "TIMEOUT", LATE, 2000));
		assertThat(of(with(node, "'overloaded': ['a.m']")).lines()).contains(
				"  To reject it early, set 'rpcnet.server.handlers.adaptive-limit' to true, or set 'rpcnet.server.max-concurrent-requests'");
		assertThat(of(with(node, "'overloaded': ['a.other']")).lines()).noneMatch((line) -> line.contains("limit"));
	}

	@Test
	void adaptiveLimitIsExplainedOnlyByItsMethod() {
		Json rejected = served("a", "LIMIT", "RESOURCE_EXHAUSTED", 0).with("subject", Failure.ADAPTIVE_LIMIT);
		assertThat(of(with(node("a", rejected), STUCK.replace("a.m", "a.other")),
				node("b", made("b", "a", "REMOTE", "RESOURCE_EXHAUSTED", 0)))
			.lines()).containsSequence("\u2715 Calls fail at a limit on a: 100%, RESOURCE_EXHAUSTED",
					"  Limit: rpcnet.server.handlers.adaptive-limit",
					"  Calls of a.m queue inside the application, so the node rejects the excess");
	}

	@ParameterizedTest
	@CsvSource({ Failure.ADAPTIVE_LIMIT + ", 2", THREADS + ", 1" })
	void rejectionsAreOneProblemIfTheMethodsShareTheLimit(String limit, int problems) {
		Json rejected = served("a", "LIMIT", "RESOURCE_EXHAUSTED", 0).with("subject", limit);
		assertThat(of(node("a", rejected, rejected.with("route", "a.n"))).json().items("problems")).hasSize(problems);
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
	void stuckHandlersAreNamedBeforeTheirLimit() {
		Diagnosis diagnosis = of(
				with(node("a", queued("a"), served("a", "TIMEOUT", LATE, 2000)), STUCK + ", 'maxThreadsSet': true"));
		assertThat(diagnosis.lines()).containsExactly("\u2715 Handlers of a.m are stuck on a",
				"  a.m occupies 20 of 20 busy handler threads, for up to 61 s",
				"  Waiting in Cache.get, 1 of 1 samples", "  The lock is held by the thread refresher",
				"  As a result, calls fail at a limit: " + THREADS);
		assertThat(diagnosis.json().toString()).contains("\"methods\":[\"a.m\"]");
	}

	@Test
	void otherWorkIsNotShownIfTheOwnerOfTheLockIsKnown() {
		String fields = STUCK + ", 'threads': [{'detail': 'batch'}]";
		assertThat(of(with(node("a", queued("a")), fields)).lines()).noneMatch((line) -> line.contains("batch"));
	}

	@Test
	void timeoutWithoutAFullPoolShowsItsOverdueHandlers() {
		assertThat(of(with(node("a", served("a", "TIMEOUT", LATE, 2000)), STUCK)).lines()).hasSize(4)
			.contains("  It has 20 overdue handlers, running for up to 61 s",
					"  The lock is held by the thread refresher");
	}

	@ParameterizedTest
	@CsvSource({ "60000, false", "100, true" })
	void handlersThatWaitForALongTimeoutOfAnotherNodeAreNotStuck(int millis, boolean stuck) {
		assertThat(of(with(node("a", queued("a"), made("a", "b", "TIMEOUT", LATE, millis)), STUCK),
				node("b", served("b", "TIMEOUT", LATE, millis)))
			.lines()
			.toString()
			.contains("are stuck")).isEqualTo(stuck);
	}

	@ParameterizedTest
	@CsvSource({ "2, -", "3, !" })
	void manyOverdueHandlersWithoutFailuresAreAWarning(String count, String sign) {
		Diagnosis diagnosis = of(with(node("a"), STUCK.replace("20", count)));
		assertThat(diagnosis.lines())
			.contains("%s a.m on a has %s overdue handlers, running for up to 61 s".formatted(sign, count));
		assertThat(diagnosis.check().result()).isEqualTo(Check.Result.YES);
	}

	@ParameterizedTest
	@CsvSource({ "100, other, ! a.m takes 2000 ms", "600, other, ! a.m takes 2000 ms", "1000, other, No problems",
			"100, a.m, No problems" })
	void slowdownIsAWarningAtItsOrigin(int usual, String waiting, String line) {
		Diagnosis diagnosis = of(
				with(node("a"), NESTED.formatted(0, 10).replace("'handler': 'a.m", "'handler': '" + waiting)
						+ ", 'trends': [{'route': 'a.m', 'usualMillis': %s}]".formatted(usual)));
		assertThat(diagnosis.lines().get(0)).startsWith(line);
		assertThat(diagnosis.check().result()).isEqualTo(Check.Result.YES);
	}

	@ParameterizedTest
	@CsvSource({ "1, true", "3, false" })
	void slowMethodIsReportedUnlessItFails(int failures, boolean reported) {
		assertThat(of(with(node("a"), NESTED.formatted(failures, 10))).lines().toString().contains("a.m takes 2000 ms"))
			.isEqualTo(reported);
	}

	@ParameterizedTest
	@CsvSource({ "2, true", "40, false" })
	void cycleIsNamedIfItsCallsOccupyThePool(int handlers, boolean named) {
		String text = of(
				with(node("a", queued("a")),
						NESTED.formatted(10, 10) + ", 'busy': [{'route': 'a.m', 'count': %s}]".formatted(handlers)),
				node("b", made("b", "a", "TIMEOUT", LATE, 900).with("route", "a.healthy")))
			.lines()
			.toString();
		assertThat(text.contains("a.m calls b.m, which calls a.healthy")).isEqualTo(named);
	}

	@Test
	void retriesAndADeadlineOfTheCodeAreNamed() {
		assertThat(of(with(
				node("a", served("a", "NESTED", LATE, 1200), made("a", "b", "TIMEOUT", LATE, 402).with("count", 30)),
				NESTED.formatted(10, "30, 'failures': 30")), node("b", served("b", "TIMEOUT", LATE, 400)))
			.lines())
			.contains("  a gives up after about 400 ms: a deadline that its code passes, or an attempt timeout",
					"  a.m retries or repeats b.m: about 3 failed calls for each of its own");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`',
			textBlock = """
					TIMEOUT | 'busy': [{'route': 'a.m', 'places': [{'blocked': true}]}], 'threads': [{'count': 2, 'poolSize': 2, 'detail': 'pool-*'}] | Also busy on a: 2 of 2 threads pool-*
					EXCEPTION | 'busy': [{'route': 'a.m', 'places': [{'blocked': true}]}, {'route': 'a.export', 'count': 5, 'millis': 9000, 'places': [{'detail': 'Ftp.put'}]}] | 5 handlers of a.export, the oldest in Ftp.put
					TIMEOUT | 'busy': [{'route': 'a.m', 'overdue': 3, 'millis': 20000, 'places': [{'blocked': true}]}] | a leaked resource
					TIMEOUT | 'busy': [{'route': 'a.m', 'overdue': 3, 'millis': 20000, 'places': [{'blocked': true, 'detail': 'Pool.get from A.m'}]}, {'route': 'a.n', 'millis': 9000, 'places': [{'blocked': true, 'detail': 'Pool.get from A.n'}]}] | a leaked resource
					TIMEOUT | 'busy': [{'route': 'a.m', 'overdue': 3, 'millis': 20000, 'places': [{'blocked': true}]}] | a job on a virtual thread
					TIMEOUT | 'busy': [{'route': 'a.m', 'overdue': 3, 'millis': 20000, 'places': [{'blocked': true}]}], 'openStreams': {'a.export': 4} | 4 streams of a.export
					TIMEOUT | 'trends': [{'route': 'a.m', 'usualPerMinute': 600, 'perMinute': 1800}] | have risen from 10/s to 30/s
					TIMEOUT | 'heap': {'maxBytes': 1}, 'methods': [{'side': 'server', 'route': 'a.m', 'inFlight': 4}] | 4 calls wait without a thread
					TIMEOUT | 'threads': [{'detail': 'pool-*'}], 'methods': [{'side': 'server', 'route': 'a.m', 'inFlight': 4}] | Also busy on a
					TIMEOUT | 'waits': [{'route': 'a.m', 'count': 3, 'running': true, 'detail': 'Pattern.matches'}] | Running in Pattern.matches
					TIMEOUT | 'heap': {'pausedPercent': 30, 'cause': 'System.gc()'} | Calls of System.gc() cause
					TIMEOUT | 'heap': {'pausedPercent': 60, 'usedBytes': 9, 'maxBytes': 10} | The heap is nearly full
					TIMEOUT | 'largePayloads': {'a.all': 62914560} | a.all has payloads of up to 60 MB
					""")
	void evidenceOfTheNodeIsShown(String reason, String fields, String text) {
		assertThat(of(with(node("a", served("a", reason, LATE, 2000)), fields)).lines())
			.anyMatch((line) -> line.startsWith(" ") && line.contains(text));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			a.m | A.book | Audit.add, called by A.book(A:2) | true
			a.book | A.book | Audit.add, called by A.book(A:2) | true
			a.m | A.book(A:1) | A.lambda$book$0(A:2), called by A.book(A:1) | true
			a.m | A.book(A:1) | A.book(A:2) | false
			a.m | Table.find(T:1), called by A.book(A:1) | Table.find(T:1), called by A.book(A:2) | false
			""")
	void nestedTransactionIsSuspectedOnlyIfOneWaitIsInsideTheOther(String route, String outer, String inner,
			boolean suspected) {
		String fields = "'busy': " + List.of(busy("a.m", 9, "Pool.get from A.m(A:9)"),
				busy(route, 4, "Pool.get from " + inner, "Pool.get from " + outer));
		String text = of(with(node("a", served("a", "TIMEOUT", LATE, 2000)),
				fields.replace("'millis': 2000", "'overdue': 3, 'millis': 20000")))
			.lines()
			.toString();
		assertThat(text.contains("nested transaction")).isEqualTo(suspected);
		assertThat(text.contains(route + " may hold one connection")).isEqualTo(suspected);
	}

	@Test
	void overloadedMethodIsNoSuspectOfALeak() {
		assertThat(of(with(node("a", served("a", "TIMEOUT", LATE, 2000)),
				"'overloaded': ['a.m'], 'busy': [{'route': 'a.m', 'overdue': 3, 'millis': 20000, 'places': [{'blocked': true}]}]"))
			.lines()).anyMatch((line) -> line.contains("queue inside")).noneMatch((line) -> line.contains("leak"));
	}

	@ParameterizedTest
	@CsvSource({ "0, true", "500, false" })
	void failuresThatHaveOpenedACircuitBreakerAreNamed(int later, boolean named) {
		String text = of(
				with(node("a", served("a", "EXCEPTION", "INTERNAL", 1)),
						"'earlier': " + List
							.of(made("a", "b", "REMOTE", "INTERNAL", 1).with("age", 45).with("later", later))),
				with(node("b"),
						"'earlier': " + List.of(served("b", "EXCEPTION", "INTERNAL", 1).with("detail", "Disk full"))))
			.lines()
			.toString();
		assertThat(text.contains("Its calls of b.m last failed on b 45 s ago: Disk full")).isEqualTo(named);
	}

	@Test
	void slowdownBehindAnotherMethodIsOnlyANote() {
		assertThat(of(with(node("a"),
				"'methods': [{'side': 'server', 'route': 'a.m', 'requests': 10, 'millis': 9000}], 'trends': [{'route': 'a.m'}], 'waits': [{'route': 'a.other', 'count': 30}, {'route': 'a.m', 'count': 1}]"))
			.lines()).contains("- a.m takes 900 ms on average on a");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void otherThreadsAreShownOnlyIfTheyCanHoldUpTheHandlers(boolean blocked) {
		String fields = "'busy': [{'route': 'a.m', 'places': [{'blocked': %s}]}], 'threads': [{'detail': 'batch'}]";
		assertThat(of(with(node("a", served("a", "TIMEOUT", LATE, 2000)), fields.formatted(blocked))).lines()
			.toString()
			.contains("batch")).isEqualTo(blocked);
	}

	@Test
	void largePayloadOfTheCalledNodeIsNamedBeforeTheNetwork() {
		Json lost = made("a", "b", "TIMEOUT", LATE, 2000);
		assertThat(of(node("a", lost, lost.with("route", "b.all")),
				with(node("b"), "'largePayloads': {'b.all': 62914560}"))
			.lines()).containsSequence("\u2715 Calls of b.all, b.m from a to b fail: 100%, DEADLINE_EXCEEDED",
					"  Few or no such failures are recorded on b",
					"  b.all has payloads of up to 60 MB, which delay all calls on their connection: send pages or a stream",
					"  Requests or responses may be lost or delayed between the nodes: check the network, proxies and firewalls, and pauses of both processes");
	}

	@Test
	void cycleThroughALimitNamesTheLimitAndItsOccupants() {
		Json back = made("b", "a", "TIMEOUT", LATE, 1990).with("route", "a.healthy");
		Json a = with(node("a", queued("a"), made("a", "b", "TIMEOUT", LATE, 2000)),
				NESTED.formatted(10, 10) + ", 'busy': [{'route': 'a.m', 'count': 2}]");
		assertThat(of(a, node("b", served("b", "TIMEOUT", LATE, 2000), back)).lines().toString()).contains(
				"a.m calls b.m, which calls a.healthy", "a.m occupies 2 of 2", "Limit: the number of handler threads");
	}

	@Test
	void emptyPoolIsOneProblemWithThePlacesOfAllMethods() {
		assertThat(ofTwoMethods("TIMEOUT", "Pool.get(P:1)", "Pool.get(P:1)", true).lines()).startsWith(
				"\u2715 a.m, a.n time out on a: 100%, DEADLINE_EXCEEDED",
				"  They have 6 overdue handlers, running for up to 20 s",
				"  Waiting in Pool.get(P:1) from a.m, 1 of 2 samples",
				"  Waiting in Pool.get(P:1) from a.n, 1 of 2 samples");
	}

	@ParameterizedTest
	@CsvSource({ "TIMEOUT, Pool.get(P:1), Pool.get(P:1), true, 1", "EXCEPTION, Pool.get(P:1), Pool.get(P:1), true, 1",
			"DENIED, Pool.get(P:1), Pool.get(P:1), true, 2", "TIMEOUT, Pool.get(P:1), Cache.get(C:1), true, 2",
			"TIMEOUT, Http.read(H:1), Http.read(H:1), false, 2", "TIMEOUT, Future.get, Future.get, true, 2" })
	void methodsAreOneProblemOnlyIfTheyLackOneResource(String reason, String one, String other, boolean blocked,
			int problems) {
		assertThat(ofTwoMethods(reason, one, other, blocked).json().items("problems")).hasSize(problems);
	}

	private static Diagnosis ofTwoMethods(String reason, String place, String otherPlace, boolean blocked) {
		String busy = "{'route': '%1$s', 'overdue': 3, 'millis': 20000, 'places': [{'detail': '%2$s from %1$s', 'blocked': %3$s}]}";
		Json failure = served("a", reason, LATE, 2000);
		return of(with(node("a", failure, failure.with("route", "a.n")), "'busy': "
				+ List.of(busy.formatted("a.m", place, blocked), busy.formatted("a.n", otherPlace, blocked))));
	}

	@ParameterizedTest
	@CsvSource({ "a.m, Read timed out, Read timed out", "a.m, '', java.io.IOException", "a.other, Read timed out," })
	void exceptionAfterTheDeadlineIsShownWithTheTimeoutsOfItsMethod(String route, String detail, String shown) {
		assertThat(of(with(node("a", served("a", "TIMEOUT", LATE, 2000)), thrownLate(route, detail))).lines()
			.stream()
			.skip(1))
			.containsExactlyElementsOf(Stream.ofNullable(shown)
				.map("  a.m threw 10 exceptions after the calls had ended: "::concat)
				.toList());
	}

	@ParameterizedTest
	@CsvSource({ "20, true", "1, true", "20, false" })
	void exceptionAfterTheDeadlineIsShownWithOverdueHandlers(int overdue, boolean full) {
		String fields = STUCK.replace("'overdue': 20", "'overdue': " + overdue) + ", "
				+ thrownLate("a.m", "Read timed out");
		assertThat(of(with(full ? node("a", queued("a")) : node("a"), fields)).json().items("problems")).singleElement()
			.asString()
			.contains("Read timed out");
	}

	private static String thrownLate(String route, String detail) {
		return "'late': " + List.of(served("a", "EXCEPTION", "INTERNAL", 5000).with("route", route)
			.with("subject", "java.io.IOException")
			.with("detail", detail));
	}

	@ParameterizedTest
	@CsvSource({ "TIMEOUT, TIMEOUT, 0", "TIMEOUT, TIMEOUT, 3", "TIMEOUT, EXCEPTION, 3", "EXCEPTION, TIMEOUT, 1" })
	void holderOfAPoolRanksBeforeItsVictim(String holder, String victim, int waiting) {
		Json node = node("a", served("a", holder, LATE, 2000), victim(victim));
		assertThat(of(with(node, holding(waiting, BORROW))).json().items("problems"))
			.map((problem) -> problem.at("methods").toString())
			.containsExactly("[\"a.m\"]", "[\"a.healthy\"]");
	}

	@Test
	void victimOfAPoolIsAlsoKnownByItsException() {
		Json victim = victim("EXCEPTION").with("detail", "SQLException, in HikariPool.timeout(H:1) from A.load(A:2)");
		assertThat(of(with(node("a", served("a", "TIMEOUT", LATE, 2000), victim), holding(0, ""))).lines().toString())
			.containsSubsequence("a.m times out", "a pool that a.m may hold", "a.healthy fails");
	}

	@ParameterizedTest
	@ValueSource(strings = { "Http.read(H:1) from A.load(A:2)", "Pools.lock(Pools.java:1)" })
	void methodThatWaitsForNoPoolKeepsItsRank(String place) {
		assertThat(of(with(node("a", served("a", "TIMEOUT", LATE, 2000), victim("TIMEOUT")), holding(0, place))).lines()
			.toString()).containsSubsequence("a.healthy times out", "a.m times out").doesNotContain("may hold");
	}

	@ParameterizedTest
	@CsvSource({ "100, 0, ! a.m takes", "2000, 1, ! a.m takes", "2000, 0, \u2715 a.healthy times out" })
	void holderWithoutFailuresIsFirstIfItHasSlowedDownOrUsesThePool(int usual, int waiting, String first) {
		Diagnosis diagnosis = of(with(node("a", victim("TIMEOUT")), holding(waiting, BORROW)
				+ ", 'methods': [{'side': 'server', 'route': 'a.m', 'requests': 10, 'millis': 20000}], 'waits': [{'route': 'a.m', 'count': 9}], 'trends': [{'route': 'a.m', 'usualMillis': %s}]"
					.formatted(usual)));
		assertThat(diagnosis.lines().get(0)).startsWith(first)
			.endsWith(diagnosis.json().items("problems").get(0).text("text"));
		assertThat(diagnosis.check().result()).isEqualTo(Check.Result.NO);
	}

	@ParameterizedTest
	@CsvSource({ "2000, a.m times out", "800, Calls fail at a limit" })
	void holderOfTheThreadsIsFirstUnlessItOnlyTimesOutInTheQueue(int running, String first) {
		assertThat(of(
				with(node("a", served("a", "TIMEOUT", LATE, 2000), queued("a").with("count", 90)),
						"'busy': [{'route': 'a.m', 'count': 20, 'millis': %s}]".formatted(running)),
				node("b", made("b", "a", "TIMEOUT", LATE, 2000).with("route", "a.healthy")))
			.lines()
			.get(0)).contains(first);
	}

	@Test
	void methodWhoseThreadsOnlyWaitForAPoolIsNotBlamedForThem() {
		String fields = "'busy': [%s], 'callers': [{'route': 'a.m', 'peer': 'shop', 'requests': 900}]"
			.formatted(busy("a.m", 20, BORROW));
		assertThat(of(with(node("a", served("a", "TIMEOUT", LATE, 2000), queued("a")), fields)).lines().toString())
			.doesNotContain("a pool that a.m", "shop sends");
	}

	@Test
	void holderOfAPoolRanksBeforeTheLimitThatItsVictimsUseUp() {
		String fields = "'busy': " + List.of(busy("a.healthy", 15, BORROW), busy("a.m", 5, QUERY));
		assertThat(of(with(node("a", served("a", "TIMEOUT", LATE, 2000), queued("a").with("count", 90)), fields),
				node("b", made("b", "a", "TIMEOUT", LATE, 2000).with("route", "a.healthy")))
			.lines()).first().asString().contains("a.m times out");
	}

	@Test
	void victimThatIsOnceFoundAtWorkRanksBelowTheHolder() {
		String fields = "'busy': " + List.of(busy("a.healthy", 15, QUERY, BORROW, BORROW, BORROW),
				busy("a.m", 5, QUERY, QUERY, QUERY, BORROW));
		assertThat(of(with(node("a", served("a", "TIMEOUT", LATE, 2000), victim("TIMEOUT")), fields)).lines()).first()
			.asString()
			.contains("a.m times out");
	}

	@Test
	void otherHandlersAreShownWhereTheyWorkAndNotIfTheyOnlyWaitForAPool() {
		String fields = "'busy': "
				+ List.of(busy("a.m", 2, BORROW), busy("a.healthy", 15, BORROW), busy("a.report", 5, BORROW, QUERY));
		assertThat(of(with(node("a", served("a", "EXCEPTION", "INTERNAL", 1000)), fields)).lines())
			.contains("  Also busy on a: 5 handlers of a.report, at least one in " + QUERY);
	}

	private static String busy(String route, int count, String... places) {
		return "{'route': '%s', 'count': %s, 'millis': 2000, 'places': %s}".formatted(route, count,
				Stream.of(places).map("{'detail': '%s', 'blocked': true}"::formatted).toList());
	}

	@Test
	void holderOfAPoolIsTheFirstOfTheStuckMethods() {
		assertThat(
				of(with(node("a", queued("a")), holding(1, BORROW).replaceAll("'count': (\\d+)", "$0, 'overdue': $1")))
					.lines())
			.startsWith("! Handlers of a.m, a.healthy are stuck on a",
					"  a.m occupies 5 of 20 busy handler threads, for up to 2 s",
					"  a.healthy occupies 15 of 20 busy handler threads, for up to 2 s",
					"  Waiting in " + QUERY + ", 1 of 3 samples");
	}

	private static Json victim(String reason) {
		return served("a", reason, LATE, 2000).with("route", "a.healthy").with("count", 90).with("requests", 90);
	}

	/** Describe a method in a query, some of whose handlers wait, and another method. */
	private static String holding(int waiting, String otherPlace) {
		String place = "{'detail': '%s', 'blocked': true}";
		String busy = "{'route': '%s', 'count': %s, 'millis': 2000, 'places': [%s]}";
		return "'busy': " + List.of(busy.formatted("a.healthy", 15, place.formatted(otherPlace)),
				busy.formatted("a.m", 5, place.formatted(QUERY) + (", " + place.formatted(BORROW)).repeat(waiting)));
	}

	@Test
	void outageOfADatabaseIsOneProblemOfAllApplications() {
		Json late = thrown("b", "JdbcException", REFUSED.formatted("JdbcException", "B.m(B:1)"));
		Diagnosis diagnosis = of(node("a", thrown("a", "TxException", REFUSED.formatted("TxException", "A.m"))),
				with(node("b", served("b", "TIMEOUT", LATE, 2000).with("count", 20).with("requests", 20)),
						"'late': " + List.of(late)));
		assertThat(diagnosis.json().items("problems")).hasSize(1);
		assertThat(diagnosis.lines().toString())
			.contains("\u2715 a.m, b.m fail on a, b: 100%, DEADLINE_EXCEEDED, INTERNAL", "Connection refused");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					a | E: After 10ms (idle=0), in Pool.fail(P:1) from A.m | E: After 12ms (idle=0), in Pool.fail(P:1) from A.n | 1
					b | E: After 10ms, in Pool.fail(P:1) from A.m | E: After 10ms, in Pool.fail(P:1) from B.m | 2
					a | E: No table, in Driver.read(D:1) from A.m | E: Deadlock, in Driver.read(D:1) from A.n | 2
					a | E, in Driver.read(D:1) from A.m | E, in Driver.read(D:1) from A.n | 2
					a | E: Refused, in A.m(A:1) | E: Refused, in A.n(A:2) | 2
					""")
	void exceptionsAreOneProblemOnlyWithTheSameRootCause(String application, String one, String other, int problems) {
		Json second = node("b", thrown("b", "E", other));
		assertThat(of(node("a", thrown("a", "E", one)),
				second.with("node", second.at("node").with("application", application)))
			.json()
			.items("problems")).hasSize(problems);
	}

	@Test
	void holderOfAPoolStaysSeparateAlthoughItHasTheExceptionOfItsVictim() {
		String detail = "E: Empty, in HikariPool.timeout(H:1) from A.load(A:2)";
		Json node = node("a", thrown("a", "E", detail).with("millis", 1000),
				victim("EXCEPTION").with("detail", detail));
		assertThat(of(with(node, holding(1, BORROW))).lines().toString()).containsSubsequence("a.m fails",
				"a.healthy fails");
	}

	@Test
	void failuresBehindANodeWithoutAReportAreOneProblem() {
		Json call = made("a", "b", "REMOTE", "INTERNAL", 1);
		assertThat(of(node("a", call, call.with("route", "b.n")), absent("b", "UNIMPLEMENTED")).lines())
			.startsWith("\u2715 Calls of b.m, b.n from a to b fail: 100%, INTERNAL");
	}

	private static Json thrown(String label, String type, String detail) {
		return served(label, "EXCEPTION", "INTERNAL", 1).with("subject", type).with("detail", detail);
	}

	@Test
	void senderOfRejectedCredentialsIsNamed() {
		assertThat(of(node("a", made("a", "b", "REMOTE", "UNAUTHENTICATED", 1)),
				node("b", served("b", "DENIED", "UNAUTHENTICATED", 1)))
			.lines()).contains("  Within the cluster, the calls and their credentials are sent by a");
	}

	@Test
	void callerThatSendsNoCredentialsIsTheOrigin() {
		Json denied = served("b", "DENIED", "UNAUTHENTICATED", 1).with("detail", "'b.m' requires authentication.");
		Diagnosis diagnosis = of(node("a", made("a", "b", "REMOTE", "UNAUTHENTICATED", 1)), node("b", denied));
		assertThat(diagnosis.lines()).startsWith("\u2715 a calls b.m without credentials, on a: 100%, UNAUTHENTICATED");
		assertThat(diagnosis.json().items("problems").get(0).at("nodes")).hasToString("[\"a\"]");
	}

	@Test
	void stuckHandlersAreOneProblemOnPlatformAndVirtualThreads() {
		Json virtual = with(node("v", served("a", "TIMEOUT", LATE, 2000)), STUCK.replace("Cache.get", "Cache.put"));
		assertThat(of(with(node("a", queued("a")), STUCK),
				virtual.with("node", virtual.at("node").with("application", "a")))
			.json()
			.items("problems")).singleElement().asString().contains("are stuck on a, v", "Cache.get", "Cache.put");
	}

	@Test
	void stuckHandlersDoNotExplainALimitThatReactiveCallsUseUp() {
		assertThat(of(with(node("a", queued("a").with("subject", "rpcnet.server.max-concurrent-requests")),
				STUCK + ", 'methods': [{'side': 'server', 'route': 'a.mono', 'inFlight': 900}]"))
			.lines()).element(1).isEqualTo("  900 calls of a.mono are in flight on a");
	}

	@Test
	void poolThatWaitsForAnotherNodeIsNotTheOriginOfItsOtherMethods() {
		assertThat(of(
				with(node("a", queued("a"), made("a", "b", "TIMEOUT", LATE, 1901).with("subject", "timeout")),
						NESTED.formatted(10, 10) + ", 'busy': [{'route': 'a.m', 'count': 20}]"),
				node("b", served("b", "TIMEOUT", LATE, 1900)))
			.lines()).containsExactly("\u2715 b.m times out on b: 100%, DEADLINE_EXCEEDED",
					"  a gives up after about 1900 ms: 'timeout'", "  Affects a (a.m)");
	}

	@Test
	void pileUpIsAWarningThatBeginsWithItsOrigin() {
		String calls = "{'side': '%s', 'route': '%s', 'count': 30, 'seconds': 60, 'queued': %s}";
		Diagnosis diagnosis = of(
				with(node("b"),
						"'pileUps': " + List.of(calls.formatted("server", "b.m", false),
								calls.formatted("client", "a.m", false))),
				with(node("a"), STUCK + ", 'pileUps': " + List.of(calls.formatted("server", "a.healthy", true),
						calls.formatted("server", "a.m", false))));
		assertThat(diagnosis.lines())
			.startsWith("! Calls of a.m pile up on a: 30 are in flight, and none has ended for 60 s")
			.containsSubsequence("  Calls of a.healthy wait for a handler thread", "  Affects b",
					"  The node's own calls of a.m do not end either");
		assertThat(diagnosis.json().toString()).contains("\"affected\":[\"b\"]");
		assertThat(diagnosis.check().result()).isEqualTo(Check.Result.YES);
	}

	@Test
	void callerThatBlocksItsEventLoopIsTheOrigin() {
		assertThat(of(with(node("a", made("a", "b", "TIMEOUT", LATE, 2000)),
				"'callbacks': [{'eventLoop': true, 'count': 3}]"), node("b"))
			.lines()).containsExactly("\u2715 Code that handles the result of a call blocks an event loop on a",
					"  Affects a (a.m)");
	}

	@Test
	void garbageCollectionExplainsTimeouts() {
		assertThat(of(node("a", made("a", "b", "TIMEOUT", LATE, 2000)),
				with(node("b", queued("b")),
						"'heap': {'pausedPercent': 80, 'usedBytes': 66060288, 'maxBytes': 67108864}"))
			.lines())
			.containsExactly("\u2715 b spends 80% of its time in garbage collection, and uses 63 of 64 MB of heap",
					"  The heap is nearly full: check a heap dump for a leak, or raise the limit", "  Affects a (a.m)");
	}

	@ParameterizedTest
	@CsvSource({ "30, 1000", "1, 1" })
	void rareFailuresAreANoteWithTheirException(int count, int requests) {
		assertThat(of(node("a",
				served("a", "EXCEPTION", "INTERNAL", 1).with("count", count)
					.with("requests", requests)
					.with("detail", "Shard 7 is down")))
			.lines()
			.toString()).containsSubsequence("No problems found", "- a.m fails on a", "Shard 7 is down", "Too rare");
	}

	@ParameterizedTest
	@CsvSource({ "2, 13, 11, 23", "50, 100, 50, 16", "14, 1400, 0, 2" })
	void minorFailuresOfAFailingMethodAreALineOfItsProblem(int count, int requests, int later, int age) {
		Json minor = thrown("a", "E", "Session closed").with("count", count)
			.with("requests", requests)
			.with("later", later)
			.with("age", age);
		assertThat(of(node("a", served("a", "TIMEOUT", LATE, 2000), minor)).lines()).containsExactly(
				"\u2715 a.m times out on a: 100%, DEADLINE_EXCEEDED",
				"  Also %s failures of a.m on a, last seen %s s ago: Session closed".formatted(count, age));
	}

	@Test
	void timeoutsHaveNotEndedIfTheCallsNowTimeOutInTheQueue() {
		Json early = served("a", "TIMEOUT", LATE, 2000).with("count", 2).with("requests", 13).with("later", 11);
		assertThat(of(node("a", queued("a").with("route", "a.m"), early.with("age", 23)),
				node("b", made("b", "a", "TIMEOUT", LATE, 2000)))
			.lines()
			.toString()).contains("\u2715 Calls fail at a limit").doesNotContain("Too rare", "Ended");
	}

	@Test
	void fewFailuresStayAProblemIfTheOthersAreOnlyAWarning() {
		assertThat(of(node("a", served("a", "LIMIT", "RESOURCE_EXHAUSTED", 0),
				served("a", "TIMEOUT", LATE, 2000).with("requests", 1000)))
			.check()
			.result()).isEqualTo(Check.Result.NO);
	}

	@Test
	void rarelyCalledMethodBelongsToTheProblemWithItsRootCause() {
		Json failure = thrown("a", "E", REFUSED.formatted("E", "A.m"));
		assertThat(of(node("a", failure, failure.with("route", "a.n").with("count", 1).with("requests", 1))).lines()
			.toString()).contains("Also 1 failure of a.n").doesNotContain("Too rare");
	}

	@Test
	void methodThatFailsInSeveralRareWaysIsAProblem() {
		Diagnosis diagnosis = of(
				node("a", thrown("a", "One", "").with("count", 2), thrown("a", "Other", "").with("count", 2)));
		assertThat(diagnosis.lines().toString()).contains("\u2715 a.m fails", "One", "Other")
			.doesNotContain("Too rare");
	}

	@Test
	void refusalsAreAWarning() {
		Diagnosis diagnosis = of(
				with(node("a"), "'refused': [{'route': 'a.m', 'status': 'NOT_FOUND', 'count': 49, 'requests': 50}]"));
		assertThat(diagnosis.lines())
			.containsExactly("! a.m rejects nearly all calls on a, but has succeeded before: 49 of 50, NOT_FOUND");
		assertThat(diagnosis.check().result()).isEqualTo(Check.Result.YES);
	}

	@Test
	void loopIsReportedWithItsNumberOfCalls() {
		String loop = "  Each call makes about 50 calls of b.m, which take 38 ms each and 95% of its time";
		assertThat(of(with(node("a", served("a", "TIMEOUT", LATE, 2000), made("a", "b", "TIMEOUT", LATE, 24)),
				NESTED.formatted(10, 500)))
			.lines()).containsExactly("\u2715 a.m times out on a: 100%, DEADLINE_EXCEEDED", loop);
		assertThat(of(with(node("a"), NESTED.formatted(0, 500))).lines())
			.endsWith("- a.m takes 2000 ms on average on a", loop);
	}

	@Test
	void fewSlowCallsThatUseUpTheDeadlineAreTheOrigin() {
		assertThat(of(with(node("a", served("a", "TIMEOUT", LATE, 2000), made("a", "b", "TIMEOUT", LATE, 800)),
				NESTED.formatted(10, 20)), node("b", served("b", "TIMEOUT", LATE, 800)))
			.lines()).containsExactly("\u2715 b.m times out on b: 100%, DEADLINE_EXCEEDED", "  Affects a (a.m)");
	}

	@ParameterizedTest
	@CsvSource({ "1, false", "10, true" })
	void failedCallsOfAHandlerAreNamedOnlyIfTheyAreEnough(int count, boolean named) {
		assertThat(of(node("a", served("a", "EXCEPTION", "INTERNAL", 1),
				made("a", "b", "REMOTE", "INTERNAL", 1).with("count", count)))
			.lines()
			.toString()
			.contains("also fail")).isEqualTo(named);
	}

	@ParameterizedTest
	@CsvSource({ "a.m, 90, false", "a.m, 900, true", "a.healthy, 9000, false" })
	void callerIsNamedOnlyIfItsRateCanFillThePool(String route, int requests, boolean named) {
		assertThat(of(with(node("a", queued("a")),
				"'busy': [{'route': 'a.m', 'count': 20}], 'callers': [{'route': '%s', 'peer': 'shop', 'requests': %s}]"
					.formatted(route, requests)))
			.lines()
			.toString()
			.contains("shop sends")).isEqualTo(named);
	}

	@Test
	void timeLimiterPointsToASlowCallOnAnotherThread() {
		assertThat(of(
				with(node("a", served("a", "EXCEPTION", "INTERNAL", 1200).with("subject", "TimeoutException")),
						"'methods': [{'side': 'client', 'route': 'b.m', 'requests': 10, 'millis': 20000}]"),
				with(node("b"), "'waits': [{'route': 'b.m', 'detail': 'Db.query'}]"))
			.lines())
			.contains("  It may wait for b.m, which takes 2000 ms on average", "  b.m is slow on b, in Db.query");
	}

	@Test
	void limitOfTheCallerBelongsToTheCaller() {
		assertThat(of(node("a",
				made("a", "b", "REMOTE", "RESOURCE_EXHAUSTED", 1).with("subject", "rpcnet.client.max-payload-size")),
				node("b"))
			.lines()).startsWith("\u2715 Calls of b.m fail at a limit of the caller, on a: 100%, RESOURCE_EXHAUSTED",
					"  Limit: rpcnet.client.max-payload-size");
	}

	@Test
	void faultThatHasStoppedRanksBelowALiveOneAndLacksItsSamples() {
		Json stopped = queued("a").with("count", 500).with("age", 12).with("oneWay", Json.of(true));
		assertThat(of(with(node("a", stopped, served("a", "TIMEOUT", LATE, 2000)),
				"'waits': [{'route': 'a.m', 'count': 5, 'detail': 'Cache.get'}]"))
			.lines()
			.toString()).containsSubsequence("a.m times out", "Cache.get", "at a limit").containsOnlyOnce("Cache.get");
	}

	@Test
	void longTimeoutsThatComeInWavesKeepTheirRank() {
		assertThat(of(node("b", served("b", "EXCEPTION", "INTERNAL", 1)),
				with(node("a", served("a", "TIMEOUT", LATE, 30_000).with("count", 50).with("age", 20)), "'waits': []"))
			.lines()).first().asString().contains("a.m times out");
	}

	@Test
	void handlersStayStuckWhileCallersAvoidTheirNode() {
		assertThat(of(with(node("a", queued("a").with("age", 20)), STUCK)).lines())
			.startsWith("! Handlers of a.m are stuck on a");
	}

	@ParameterizedTest
	@CsvSource({ "Pool.get(P:1) from a.m, true", "Http.read(H:1) from a.m, false" })
	void rarePlaceIsNamedOnlyIfTheOtherHandlersWaitForAPool(String frequent, boolean named) {
		String waits = "'waits': [{'route': 'a.m', 'count': 25, 'detail': '%s'}, {'route': 'a.m', 'count': 6, 'detail': 'Row.lock'}]";
		List<String> lines = of(with(node("a", served("a", "TIMEOUT", LATE, 2000)), waits.formatted(frequent))).lines();
		assertThat(lines).contains("  Waiting in " + frequent + ", 25 of 31 samples");
		assertThat(lines.contains("  Waiting in Row.lock, 6 of 31 samples")).isEqualTo(named);
	}

	@Test
	void oldestHandlerIsNamedIfItWaitsElsewhere() {
		assertThat(of(with(node("a", served("a", "TIMEOUT", LATE, 2000)),
				"'waits': [{'route': 'a.m', 'count': 9, 'detail': 'Pool.get'}], 'busy': [{'route': 'a.m', 'count': 4, 'places': [{'detail': 'Row.lock'}]}]"))
			.lines()).endsWith("  Waiting in Pool.get, 9 of 9 samples", "  The oldest handler is in Row.lock");
	}

	@Test
	void callsAfterTheDeadlineOfAStuckHandlerAreNoProblemOfTheirOwn() {
		Json late = made("a", "b", "TIMEOUT", LATE, 0).with("peer", "");
		assertThat(of(with(node("a", queued("a").with("route", "a.m"), late), STUCK), node("b")).json()
			.at("problems")
			.items()).singleElement().asString().contains("are stuck");
		assertThat(of(node("a", late)).lines().toString()).contains("Calls of b.m end before they are sent, on a",
				"RpcContext that is reused");
	}

	@Test
	void virtualThreadsHaveNoPropertyAsTheirLimit() {
		assertThat(of(with(node("a", queued("a")), STUCK.replace("'count'", "'virtual': true, 'count'"))).lines()
			.toString()).contains("carrier threads").doesNotContain(THREADS);
	}

	@Test
	void virtualThreadsHaveNoPropertyAsTheirLimitAfterTheHandlersHaveReturned() {
		assertThat(of(with(node("a", queued("a").with("count", 1)), "'virtualThreads': true")).lines().toString())
			.contains("carrier threads")
			.doesNotContain(THREADS);
	}

	@Test
	void virtualThreadsAreNotCountedAsAPool() {
		Json virtual = with(node("v", queued("a")), STUCK.replace("'count'", "'virtual': true, 'count'"));
		String line = "  a.m runs on 20 virtual threads, for up to 61 s";
		assertThat(of(virtual).lines()).contains(line).noneMatch((other) -> other.contains("handler thread"));
		assertThat(of(with(node("a", queued("a")), STUCK),
				virtual.with("node", virtual.at("node").with("application", "a")))
			.lines()).contains(line, "  a.m occupies 20 of 20 busy handler threads, for up to 61 s");
	}

	@ParameterizedTest
	@CsvSource({ "600, false", "100, true" })
	void networkIsNotBlamedIfTheCalledNodeFailsAsOften(int requests, boolean blamed) {
		Json sent = made("a", "b", "TIMEOUT", LATE, 2000).with("count", 100).with("requests", requests);
		Diagnosis diagnosis = of(node("a", sent), node("b", served("b", "TIMEOUT", LATE, 2000).with("requests", 70)));
		assertThat(diagnosis.lines().toString().contains("check the network")).isEqualTo(blamed);
	}

	@ParameterizedTest
	@CsvSource({ "1, 0, 0, false", "3, 29, 0, false", "5, 12, 5, false", "3, 2, 0, true" })
	void networkIsNotBlamedForRareOrEarlierFailures(int count, int age, int later, boolean blamed) {
		Json sent = made("a", "b", "TIMEOUT", LATE, 30_000).with("count", count).with("age", age).with("later", later);
		String text = of(with(node("a", sent), "'waits': []"), with(node("b"), "'waits': []")).lines().toString();
		assertThat(text).contains("Few or no such failures are recorded on b");
		assertThat(text.contains("check the network")).isEqualTo(blamed);
	}

	@Test
	void callsThatAResponsiveNodeNeverSeesAreOneProblemOfTheNetwork() {
		assertThat(
				of(node("a", made("a", "b", "TIMEOUT", LATE, 2000), made("a", "b", "LOST", "ABORTED", 900)), node("b"))
					.json()
					.at("problems")
					.items())
			.singleElement()
			.asString()
			.contains("check the network")
			.doesNotContain("Origin unknown");
	}

	@Test
	void slowdownIsNotedAtItsOriginBeforeItFillsTheWindow() {
		assertThat(of(with(node("a"), NESTED.formatted(0, 10)), with(node("b"),
				"'methods': [{'side': 'server', 'route': 'b.m', 'requests': 100, 'millis': 9000}], 'latestMillis': {'b.m': 400}"))
			.lines()).endsWith("- b.m takes 400 ms on average on b", "- a.m takes 2000 ms on average on a",
					"  It spends most of its time in b.m");
	}

	@ParameterizedTest
	@CsvSource({ "50, true", "1900, false" })
	void slowNodeWithFastHandlersPointsToPauses(int handled, boolean pauses) {
		Json caller = with(node("a"),
				"'peers': [{'nodeId': 'b', 'requests': 10, 'millis': 2000}, {'nodeId': 'c', 'requests': 10, 'millis': 50}]");
		Json slow = with(node("b"),
				"'methods': [{'side': 'server', 'route': 'b.m', 'requests': 10, 'millis': %s}]".formatted(handled));
		String text = of(caller, slow.with("node", slow.at("node").with("application", "c")), node("c")).lines()
			.toString();
		assertThat(text).contains("b responds in 200 ms");
		assertThat(text.contains("CPU throttling")).isEqualTo(pauses);
	}

	@Test
	void nodeIsNotSlowerThanNodesWhoseCallsTimeOut() {
		Json caller = with(node("a"),
				"'peers': [{'nodeId': 'b', 'requests': 10, 'millis': 2000}, {'nodeId': 'c', 'requests': 10, 'millis': 50}]");
		Json healthy = node("b").with("node", node("b").at("node").with("application", "c"));
		assertThat(of(caller, healthy, node("c", served("c", "TIMEOUT", LATE, 2000))).lines())
			.containsExactly("\u2715 c.m times out on c: 100%, DEADLINE_EXCEEDED");
	}

	@ParameterizedTest
	@CsvSource({ "500, false", "200, true" })
	void otherWorkIsNotShownForAMethodThatIsAlwaysSlow(int usual, boolean shown) {
		String fields = "'methods': [{'side': 'server', 'route': 'a.m', 'requests': 10, 'millis': 5000}], 'trends': [{'route': 'a.m', 'usualMillis': %s}], 'threads': [{'detail': 'batch'}], 'busy': [{'route': 'a.m', 'places': [{'blocked': true}]}]";
		String text = of(with(node("a"), fields.formatted(usual))).lines().toString();
		assertThat(text).contains("- a.m takes 500 ms");
		assertThat(text.contains("batch")).isEqualTo(shown);
	}

	@Test
	void queryIsRepeatedIfMostNodesMissIt() {
		List<Json> most = List.of(node("a"), absent("b", LATE), absent("c", LATE));
		List<Json> one = List.of(node("a"), node("b"), absent("c", LATE));
		assertThat(DiagnosisQuery.summaries(List.of(most, one).iterator()::next)).isSameAs(one);
		assertThat(DiagnosisQuery.summaries(List.of(one, most).iterator()::next)).isSameAs(one);
	}

	@Test
	void reasonOfANewerNodeIsKept() {
		assertThat(of(node("a", served("a", "NEW_REASON", "INTERNAL", 1))).json().toString())
			.contains("\"reason\":\"new reason\"");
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

	@Test
	void queryThatMissesTheRpcPortIsNoVerdictOnCalls() {
		assertThat(of(node("a").with("status", LATE).with("failure", "Too slow")).lines())
			.contains("- a has responded to this query over gossip, but not on its RPC port: Too slow");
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
			.lines()).startsWith("\u2715 b has failed and has not rejoined", "  No node serves Stock any more");
	}

	@Test
	void crashIsOneProblemWithTheCallsThatLackItsContract() {
		Json caller = state(node("a", made("a", "b", "NO_NODE", "UNAVAILABLE", 1).with("peer", "")),
				"'failed': [{'label': 'b', 'contracts': ['b']}], 'crashes': [{'id': '1', 'label': 'b'}], 'unreachable': [{'label': 'b', 'reason': 'Refused'}]");
		assertThat(of(caller).lines()).contains("  No node serves b any more", "  Affects a (a.m)")
			.filteredOn((line) -> !line.startsWith(" "))
			.containsExactly("\u2715 b has failed and has not rejoined");
		assertThat(of(caller).check().result()).isEqualTo(Check.Result.NO);
	}

	@Test
	void earlierCrashesOfAFailedNodeAreALineOfItsProblem() {
		String fields = "'failed': [{'label': 'b'}], 'crashes': [{'id': '1', 'label': 'b'}, {'id': '2', 'label': 'b'}]";
		assertThat(of(state(node("a"), fields)).json().items("problems")).singleElement()
			.asString()
			.contains("b has failed", "2 times");
	}

	@Test
	void crashThatNoNodeListsAsFailedIsANote() {
		assertThat(of(state(node("a"), "'crashes': [{'id': '1', 'label': 'b'}]")).lines())
			.contains("- b has crashed or was killed once in the last 10 minutes");
	}

	@ParameterizedTest
	@ValueSource(strings = { LATE, "" })
	void memberThatHangsIsAProblemWithOrWithoutAListener(String status) {
		Json frozen = absent("b", status);
		Json contracts = JsonReader.read("[{\"name\": \"Stock\"}]");
		assertThat(of(state(node("a"), "'suspected': ['b']"),
				frozen.with("node", frozen.at("node").with("contracts", contracts)))
			.lines()).startsWith("\u2715 b does not respond: gossip suspects it", "  No node serves Stock any more");
	}

	private static Json state(Json node, String fields) {
		Json view = JsonReader.read("{%s}".formatted(fields).replace('\'', '"'));
		return node.with("view", view.with("recent", node.at("view").at("recent")));
	}

	@ParameterizedTest
	@CsvSource({ "60, 100, \u2715 Calls fail at a limit", "60, 5000, ! Calls fail at a limit", "20, 100, No problems" })
	void overloadHasNotEndedWhileCallsQueue(int inFlight, int requests, String first) {
		Json wave = queued("a").with("route", "a.m")
			.with("count", 40)
			.with("requests", requests)
			.with("later", 60)
			.with("age", 12);
		String fields = "'busy': [{'route': 'a.m', 'count': 20}], 'methods': [{'side': 'server', 'route': 'a.m', 'inFlight': %s}]";
		assertThat(of(with(node("a", wave), fields.formatted(inFlight)),
				node("b", wave.with("side", "client").with("reason", "TIMEOUT").with("peer", "a")))
			.lines()
			.get(0)).startsWith(first);
	}

	@ParameterizedTest
	@CsvSource({ "60, 900, true", "60, 0, false", "20, 900, false" })
	void queueIsAWarningBeforeCallsFail(int inFlight, int waited, boolean warning) {
		String fields = "'busy': [{'route': 'a.m', 'count': 20, 'waitedMillis': %s}], 'methods': [{'side': 'server', 'route': 'a.m', 'requests': 10, 'millis': 9000, 'inFlight': %s}]";
		assertThat(of(with(node("a"), fields.formatted(waited, inFlight))).lines()
			.toString()
			.startsWith("[! a.m takes 900 ms on average on a,   Its calls queue")).isEqualTo(warning);
	}

	@ParameterizedTest
	@CsvSource({ "5, a.m times out", "50, at a limit" })
	void timeoutsAndRejectionsOfAnOverloadedMethodAreOneProblem(int rejected, String text) {
		assertThat(of(
				node("a", served("a", "TIMEOUT", LATE, 2000), queued("a").with("route", "a.m").with("count", rejected)))
			.json()
			.items("problems")).singleElement()
			.asString()
			.contains(text, "Limit: the number of handler threads")
			.doesNotContain(THREADS);
	}

	@ParameterizedTest
	@CsvSource({ "true, \u2715 a still uses 90 of 100 MB of heap after garbage collection",
			"false, \u2715 a.m times out" })
	void fullHeapExplainsTimeoutsUnlessTheHandlersWaitElsewhere(boolean running, String first) {
		String fields = "'heap': {'retainedBytes': 94371840, 'maxBytes': 104857600}, 'waits': [{'route': 'a.m', 'count': 5, 'running': %s}]";
		List<String> lines = of(with(node("a", served("a", "TIMEOUT", LATE, 2000)), fields.formatted(running))).lines();
		assertThat(lines).anyMatch((line) -> line.contains("The heap is nearly full"))
			.first()
			.asString()
			.startsWith(first);
	}

	@Test
	void fullHeapWithoutTimeoutsIsOnlyANote() {
		assertThat(of(with(node("a"), "'heap': {'retainedBytes': 9, 'maxBytes': 10}")).json().items("problems"))
			.isEmpty();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			400 | The timeout of a is too short for b.m, which usually takes 400 ms | a
			205 | b.m times out on b | b
			""")
	void timeoutBelowTheUsualDurationIsTheCause(int usual, String text, String origin) {
		assertThat(of(node("a", made("a", "b", "TIMEOUT", LATE, 200).with("subject", "timeout")),
				with(node("b", served("b", "TIMEOUT", LATE, 200)),
						"'trends': [{'route': 'b.m', 'usualMillis': %s}]".formatted(usual)))
			.json()
			.items("problems")).singleElement()
			.asString()
			.contains(text, "a gives up after about 200 ms", "\"nodes\":[\"" + origin);
	}

	@Test
	void timeoutIsNotBlamedIfAnEarlierCallHasUsedPartOfIt() {
		assertThat(of(node("s", made("s", "a", "TIMEOUT", LATE, 4000).with("subject", "timeout")),
				with(node("a", served("a", "TIMEOUT", LATE, 4000), made("a", "b", "TIMEOUT", LATE, 1500)),
						NESTED.formatted(10, 20)),
				with(node("b", served("b", "TIMEOUT", LATE, 1500)),
						"'trends': [{'route': 'b.m', 'usualMillis': 2500}]"))
			.lines()
			.get(0)).startsWith("\u2715 b.m times out");
	}

	@Test
	void methodOfAProblemGetsNoNoteForItsDuration() {
		assertThat(of(with(node("a", served("a", "TIMEOUT", LATE, 2000)), NESTED.formatted(0, 10))).lines())
			.noneMatch((line) -> line.startsWith("-"));
	}

	@Test
	void rejectionsWithBothStatusesOutweighTheTimeouts() {
		Json rejected = queued("a").with("route", "a.m").with("count", 7);
		assertThat(of(
				node("a", served("a", "TIMEOUT", LATE, 2000), rejected, rejected.with("status", "RESOURCE_EXHAUSTED")))
			.json()
			.items("problems")).singleElement().asString().contains("Calls fail at a limit");
	}

	@ParameterizedTest
	@CsvSource({ "2, 20, false", "2, 1, true", "3, 20, true" })
	void oneOrTwoOldTimeoutsGetNoLine(int count, int age, boolean shown) {
		Json few = served("a", "TIMEOUT", LATE, 2000).with("count", count).with("requests", 1000).with("age", age);
		assertThat(of(node("a", few)).lines().toString().contains("times out")).isEqualTo(shown);
	}

	@ParameterizedTest
	@CsvSource({ "0, ! b responds in", "10, \u2715 b.m times out" })
	void slowNodeIsOneProblem(int timeouts, String text) {
		Json caller = with(node("a"),
				"'peers': [{'nodeId': 'b', 'requests': 10, 'millis': 2000}, {'nodeId': 'c', 'requests': 10, 'millis': 50}]");
		Json slow = with((timeouts > 0) ? node("b", served("b", "TIMEOUT", LATE, 2000)) : node("b"),
				"'methods': [{'side': 'server', 'route': 'b.m', 'requests': 10, 'millis': 2000}], 'trends': [{'route': 'b.m'}], 'waits': [{'route': 'b.m', 'count': 9}]");
		assertThat(of(caller, slow.with("node", slow.at("node").with("application", "c")), node("c")).lines())
			.filteredOn((line) -> !line.matches("[ -].*"))
			.singleElement()
			.asString()
			.startsWith(text);
	}

	@Test
	void failedNodeHasItsAdviceOnce() {
		Json view = JsonReader.read("{\"failed\": [{\"label\": \"c\"}]}");
		assertThat(of(node("a").with("view", view), node("b").with("view", view)).lines().toString())
			.containsOnlyOnce("OutOfMemoryError")
			.containsOnlyOnce("full heap");
	}

	@Test
	void cycleIsOneProblem() {
		assertThat(of(node("a", served("a", "TIMEOUT", LATE, 900), made("a", "b", "TIMEOUT", LATE, 890)),
				node("b", served("b", "TIMEOUT", LATE, 890), made("b", "a", "TIMEOUT", LATE, 880)))
			.lines()).hasSize(2).first().asString().contains("cycle of a.m, b.m");
	}

	@Test
	void missingKeysAreOneProblemOfAllMethods() {
		Json lacking = served("b", "KEYS", "UNAVAILABLE", 1).with("subject", "https://id.example.com/keys");
		assertThat(of(node("a", made("a", "b", "REMOTE", "UNAVAILABLE", 1)),
				node("b", lacking, lacking.with("route", "b.other")))
			.lines()).hasSize(2)
			.first()
			.asString()
			.contains("b cannot fetch the issuer's keys from https://id.example.com/keys, on b");
	}

	@Test
	void denialsBelongToTheCallerThatCannotRenewItsToken() {
		assertThat(of(node("a", made("a", "b", "TOKEN", "UNAUTHENTICATED", 1)),
				node("b", served("b", "DENIED", "UNAUTHENTICATED", 1)))
			.lines()).hasSize(2).first().asString().contains("a cannot get a token");
	}

	@ParameterizedTest
	@CsvSource({ "UNIMPLEMENTED, no report", "UNAUTHENTICATED, access denied" })
	void originBehindANodeWithoutAReportIsUnknown(String status, String reason) {
		Diagnosis diagnosis = of(node("a", made("a", "b", "REMOTE", "INTERNAL", 1)), absent("b", status));
		assertThat(diagnosis.lines()).contains("  Origin unknown: b (" + reason + ")");
		assertThat(diagnosis.json().at("problems").items()).singleElement()
			.extracting((problem) -> problem.at("nodes"))
			.hasToString("[]");
		assertThat(of(node("a"), absent("b", status)).check().result()).isEqualTo(Check.Result.UNKNOWN);
	}

	@Test
	void adviceForANodeThatDeniesAccessAlsoFitsAToken() {
		assertThat(of(node("a"), absent("b", "PERMISSION_DENIED")).unknown()).singleElement()
			.asString()
			.containsSubsequence("need 'rpcnet:read'", "For a certificate", "'rpcnet.security.identities'");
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
	void contractThatADirectorDoesNotForwardIsOneProblem() {
		Json rejected = served("a", "UNKNOWN_METHOD", "UNIMPLEMENTED", 0);
		Json director = node("d", rejected, rejected.with("route", "a.n"));
		assertThat(of(director.with("node", director.at("node").with("role", "director"))).lines().toString())
			.contains("Calls of a.m, a.n are not forwarded by d: UNIMPLEMENTED", "'rpcnet.director.forward'");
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

	@ParameterizedTest
	@CsvSource({ "2, ! b has crashed or was killed 2 times", "1, - b has crashed or was killed once",
			"b, - b has crashed or was killed once" })
	void eachProcessThatHasCrashedCountsOnce(String second, String line) {
		Json crashes = Json
			.of(Stream.of("1", second).<Json>map((id) -> Json.EMPTY.with("id", id).with("label", "b")).toList());
		Diagnosis diagnosis = of(node("a").with("view", node("a").at("view").with("crashes", crashes)), node("b"));
		assertThat(diagnosis.lines()).contains(line + " in the last 10 minutes");
		assertThat(diagnosis.check().result()).isEqualTo(Check.Result.YES);
	}

	@Test
	void earlierCrashesRankBelowALiveWarning() {
		String crashes = "{'crashes': [{'id': '1', 'label': 'b'}, {'id': '2', 'label': 'b'}]}".replace('\'', '"');
		assertThat(of(node("b").with("view", JsonReader.read(crashes)), with(node("a"), STUCK)).lines().toString())
			.containsSubsequence("! a.m on a has", "! b has crashed");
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
