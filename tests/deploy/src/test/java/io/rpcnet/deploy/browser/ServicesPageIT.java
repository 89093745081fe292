package io.rpcnet.deploy.browser;

import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import com.sun.net.httpserver.HttpServer;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import tools.jackson.databind.JsonNode;

import io.rpcnet.deploy.support.Programs;
import io.rpcnet.deploy.support.Script;
import io.rpcnet.internal.cli.page.ClusterPage;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the graph, the services and the form of the web UI, with a {@link Shop}.
 */
@Tag("browser")
class ServicesPageIT {

	private static final String RPCNET = "../../rpcnet-cli/target/rpcnet";

	private static final Path VALIDATION_CASES = Path.of("../../rpcnet-cli/src/test/resources/validation-cases.json");

	private static final String LONG = "1541815603606036481";

	@TempDir
	private static Path directory;

	private static Shop shop;

	private static Browser browser;

	@BeforeAll
	static void start() throws Exception {
		Programs.require("chromium", "chromedriver");
		shop = new Shop(directory.resolve("dev"));
		browser = new Browser(directory);
	}

	@AfterAll
	static void stop() throws Exception {
		browser.close();
		shop.close();
	}

	@BeforeEach
	void open() throws Exception {
		browser.look(1400, "light");
		browser.open(shop.page());
		await(() -> assertThat(texts("#contract option")).containsExactly("shop.Orders", "shop.Stock"));
	}

	@AfterEach
	void checkConsole() throws Exception {
		assertThat(browser.console()).isEmpty();
	}

	@Test
	void eachCallIsCountedOnceUnderItsCaller() throws Exception {
		awaitChain();
		assertThat(texts("#picture title")).containsExactly("web", "orders", "stock");
		assertThat(browser
			.run("return new Set([...document.querySelectorAll('#picture rect')]"
					+ ".map((box) => box.x.baseVal.value)).size")
			.asInt()).isEqualTo(3);
	}

	@Test
	void nodeThatIsNotReadyIsAProblem() {
		AvailabilityChangeEvent.publish(shop.node("stock"), ReadinessState.REFUSING_TRAFFIC);
		try {
			await(() -> assertThat(browser.text()).contains("stock is not ready",
					"No node of shop.Stock is available to orders"));
		}
		finally {
			AvailabilityChangeEvent.publish(shop.node("stock"), ReadinessState.ACCEPTING_TRAFFIC);
		}
		await(() -> assertThat(browser.text()).doesNotContain("stock is not ready"));
		awaitNoProblems();
	}

	@Test
	void commandShowsTheSameCallsAndTheContractsOfAllNodes() throws Exception {
		List<String> command = new ArrayList<>(List.of("java", "-jar", RPCNET, "ui"));
		command.addAll(shop.options("stock"));
		Process ui = new ProcessBuilder(command).start();
		try {
			browser.open(ui.inputReader().readLine());
			awaitChain();
			await(() -> assertThat(texts("#methods code")).contains("place(order: Order) \u2192 Order",
					"items() \u2192 stream of string"));
			assertThat(browser.text()).doesNotContain("Call a method");
			assertThat(browser.run("return send('call', { arguments: 'x'.repeat(1200 * 1024) })")
				.get("message")
				.asString()).contains("has 1201 KB, and the limit of 'rpcnet ui' is 1024 KB");
		}
		finally {
			// Otherwise, the browser logs the failed polls
			browser.open("about:blank");
			ui.destroyForcibly().onExit().join();
		}
	}

	@Test
	void methodsHaveSignaturesNodesStatisticsAndCharts() throws Exception {
		browser.click("#methods .method button");
		await(() -> assertThat(browser.text()).contains("shop.Orders on orders", "Mean latency")
			.containsPattern("available\\(item: string\\) \u2192 boolean\\s+[4-6][.\\d]*\\s+0%\\s+0%.*ms\\s+\u2264"));
		await(() -> assertThat(
				browser.run("return document.querySelector('figure .rate').getAttribute('d')").asString())
			.containsPattern("(L.*){6}"));
		choose("shop.Orders", "place");
		call("OK");
		browser.pictures("shop");
	}

	@Test
	void servicesThatCallEachOtherGetSeparateColumnsAndLabelsDoNotOverlap() throws Exception {
		JsonNode drawn = browser
			.run("""
					const box = (key) => ({ key, label: key, entries: [{ node: { role: 'peer', state: 'UP', application: key[0] } }] });
					const boxes = Object.fromEntries(['a', 'b1', 'b2', 'c'].map((key) => [key, box(key)]));
					const flow = (pair) => ({ ...combine([]), rate: 123, from: boxes[pair.split('>')[0]], to: boxes[pair.split('>')[1]] });
					renderGraph(Object.values(boxes), 'a>b1 a>b2 b1>a b1>c b2>c c>a b1>b2 c>c'.split(' ').map(flow), new Map());
					const areas = [...document.querySelectorAll('#picture rect, #picture .halo')].map((one) => one.getBBox());
					const overlap = (p, q) => p !== q && p.x < q.x + q.width && q.x < p.x + p.width && p.y < q.y + q.height && q.y < p.y + p.height;
					return { columns: new Set(areas.slice(0, 4).map((area) => area.x)).size, labels: areas.length - 4,
						overlaps: areas.filter((p) => areas.some((q) => overlap(p, q))).length };""");
		assertThat(drawn).hasToString("{\"columns\":3,\"labels\":8,\"overlaps\":0}");
	}

	@Test
	void exampleIsCompleteAndItsChoicesAreOffered() throws Exception {
		choose("shop.Orders", "place");
		browser.click("#arguments .choices option[value=PAID]");
		browser.click("#arguments .choices option[value=Invoice]");
		assertThat(call("OK")).contains("\"status\": \"PAID\"", "\"days\": 1", "\"placed\": \"20", "\"key\": 1");
	}

	@Test
	void numbersStayExactInBothDirections() throws Exception {
		choose("shop.Orders", "place");
		browser.replace("#arguments textarea", "{\"id\":%s,\"total\":%1$s.10,\"weight\":0.1}".formatted(LONG));
		assertThat(call("OK")).contains("\"id\": " + LONG, "\"total\": " + LONG + ".10");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			{"idd":1}                    | order has no field 'idd'
			{"id":1.5}                   | order.id must be an integer
			{"id":9223372036854775808}   | order.id must be between
			{"id":1,"id":2}              | the field 'id' is repeated
			{"weight":9007199254740993}  | without losing precision
			{"status":"PAYED"}           | order.status must be one of NEW, PAID
			{"payment":{"@type":"Cash"}} | must be one of Card, Invoice
			{"id":1,}                    | Invalid JSON in line 1, column 9
			""")
	void inputThatWouldChangeIsRejected(String order, String problem) throws Exception {
		choose("shop.Orders", "place");
		browser.replace("#arguments textarea", order);
		call("Nothing was sent");
		assertThat(texts(".argument p")).singleElement().asString().contains(problem);
	}

	@Test
	void valuesAreValidatedAsByTheCommand() throws Exception {
		JsonNode results = browser.run(
				"""
						const outcome = (value, schema) => {
							let found = 'valid';
							try { validate(value, new Schema(JSON.parse(schema)), 'x', () => found = 'warning'); }
							catch (failure) { found = failure instanceof InputError ? 'rejected' : String(failure); }
							return found;
						};
						return readJson(arguments[0]).flatMap((group) => ['valid', 'warning', 'rejected'].flatMap((expected) =>
							(group.get(expected) ?? []).map((value) => ({ name: `${group.get('type')}: ${writeJson(value)}`, expected,
								actual: outcome(value, writeJson(group.get('schema'))) }))));""",
				Files.readString(VALIDATION_CASES));
		assertThat(results).isNotEmpty()
			.allSatisfy((result) -> assertThat(result.get("actual")).isEqualTo(result.get("expected")));
	}

	@Test
	void whenTheContractChangesThenTypedValuesAreKeptAndTheCommandHasTheVersion() throws Exception {
		choose("shop.Orders", "search");
		browser.replace("#arguments textarea", "ada");
		assertThat(browser.run("""
				const changed = { ...structuredClone(chosen.contract), version: 2 };
				changed.methods.find((method) => method.name === 'search').request.prefixItems[1] = { type: 'boolean' };
				offerMethods([]);
				offerMethods([changed]);
				return byId('notice').textContent + byId('command').textContent;""").asString())
			.contains("The contract has changed", "example values: status.", "--contract-version 2", "=ada");
	}

	@Test
	void partialMetricsAreNamed() throws Exception {
		assertThat(browser
			.run("""
					const node = (label, rpcAddress) => ({ id: label, label, rpcAddress, state: 'UP', contracts: rpcAddress && [{ name: 't.S' }] });
					known.clear();
					[0, 10].forEach((requests) => {
						const time = new Date(requests * 1000).toISOString();
						learn([{ node: node('busy', 'a'), view: { time, received: { requests }, methods: [{ route: 't.S.m', requests }] } },
							{ node: node('idle', 'b'), view: { time } }, { node: node('closed', 'c'), status: 'PERMISSION_DENIED' }]);
					});
					render();
					return document.body.textContent;""")
			.asString()).contains("partial: none are reported by closed.");
	}

	@Test
	void originVictimsAndFailingEdgesAreDistinct() throws Exception {
		Shop.StockService stock = shop.node("stock").getBean(Shop.StockService.class);
		stock.broken = true;
		try {
			await(() -> assertThat(texts("#problems li")).first()
				.asString()
				.contains("shop.Stock.count fails on stock", "<img src=x>",
						"Affects orders (shop.Orders.available), then web"));
			assertThat(texts("#picture .bad title")).containsExactly("stock");
			assertThat(texts("#picture .affected title")).containsExactlyInAnyOrder("orders", "web");
			await(() -> assertThat(texts("#picture .failing")).hasSize(2));
			assertThat(texts("img")).isEmpty();
			assertThat(browser.text()).doesNotContain("No problems found")
				.contains("rpcnet drain stock", "stock is the last node that serves shop.Stock");
		}
		finally {
			stock.broken = false;
			awaitNoProblems();
		}
	}

	@Test
	void channelsHaveSignaturesButNoForm() throws Exception {
		await(() -> assertThat(texts("#methods code")).contains(
				"restock(shelf: string, stream of int32) \u2192 stream of string",
				"total(stream of int32) \u2192 int32"));
		choose("shop.Stock", "items");
		assertThat(texts("#method option")).doesNotContain("restock", "total");
	}

	@ParameterizedTest
	@CsvSource({ "worker, director, false", "worker, peer, true", "director, director, true" })
	void onlyAMemberThatCannotSeeAttachedWorkersSaysSo(String role, String otherRole, boolean hidden) throws Exception {
		assertThat(browser.run("""
				known.clear();
				learn([{ node: { id: abilities.self, label: 'self', role: arguments[0], state: 'UP' } },
					{ node: { id: 'other', label: 'other', role: arguments[1], state: 'UP' } }]);
				render();
				return byId('attached-note').hidden;""", role, otherRole).asBoolean()).isEqualTo(hidden);
	}

	@ParameterizedTest
	@ValueSource(strings = { "007", "+5", "5." })
	void numberThatTheCommandRejectsIsRejected(String number) throws Exception {
		choose("shop.Stock", "reserve");
		browser.replace(".argument:last-child input", number);
		call("Nothing was sent");
		assertThat(texts(".argument:last-child p")).singleElement().asString().contains("must be a JSON number");
	}

	@Test
	void rejectedStringIsReportedWithAnExample() throws Exception {
		assertThat(browser
			.run("return expectation('5s', new Schema({ type: 'string', format: 'duration', examples: ['PT5M'] }))")
			.asString()).endsWith("such as PT5M");
	}

	@Test
	void whenDrainIsDeniedThenTheReasonOutlastsTheNextPoll() throws Exception {
		await(() -> assertThat(browser.run("""
				abilities.control = true;
				render();
				return document.querySelector('button[data-action=drain]') !== null;""").asBoolean()).isTrue());
		browser.click("button[data-action=drain]");
		browser.answer(true);
		await(() -> assertThat(texts("#control-failure").get(0)).contains("must be 'unrestricted'"));
		long responded = browser.run("return responded").asLong();
		await(() -> assertThat(browser.run("return responded").asLong()).isGreaterThan(responded));
		assertThat(texts("#control-failure").get(0)).contains("must be 'unrestricted'");
		assertThat(browser.console()).singleElement().asString().contains("403");
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "An expected CSRF token cannot be found", "{\"status\":403,\"error\":\"Forbidden\"}",
			"{\"error\":\"Forbidden\",\"message\":\"Forbidden\"}" })
	void whenAFilterDeniesARequestThenAdviceIsToCheckCsrfProtection(String response) throws Exception {
		assertThat(browser.run("return describeRejection(403, arguments[0], 'POST')", response).asString())
			.contains("disable CSRF protection for EndpointRequest.to(\"rpcnetui\")");
	}

	@Test
	void businessErrorHasItsTypeAndDetails() throws Exception {
		choose("shop.Stock", "reserve");
		browser.replace(".argument:last-child input", LONG);
		assertThat(call("INVALID_ARGUMENT sold-out")).contains("The item is sold out", "\"missing\": " + LONG);
	}

	@Test
	void endlessStreamIsStopped() throws Exception {
		choose("shop.Stock", "items");
		assertThat(call("Stopped after 20 items")).contains("\"tea\"");
	}

	@ParameterizedTest
	@ValueSource(strings = { "ada", "it's $HOME `id` a=b", "null", "@file", "" })
	void commandLineSendsTheSameCall(String customer) throws Exception {
		choose("shop.Orders", "search");
		browser.replace("#arguments textarea", customer);
		browser.click(".argument:last-child option[value=omit]");
		String expected = "\"%s/NEW/null\"".formatted(customer);
		assertThat(call("OK")).endsWith(expected);
		String line = "rpcnet() { java -jar %s \"$@\" --json %s; }; %s".formatted(RPCNET,
				String.join(" ", shop.options("orders")), texts("#command").get(0));
		Script.Result result = Script.result(new ProcessBuilder("sh", "-c", line).start());
		assertThat(result.out().strip()).as(line + result.err()).isEqualTo(expected);
	}

	@Test
	void healthyClusterHasNoProblems() {
		await(() -> assertThat(browser.visible("#verdict")).containsExactly("\u2713 No problems found"));
	}

	@Test
	void withANoteOrAMissingReportTheVerdictIsNotGreen() throws Exception {
		assertThat(browser
			.run("""
					learn([{ node: { label: 'a', state: 'UP' }, view: { recent: {} } }, { node: { label: 'b', state: 'UP' }, status: 'UNAVAILABLE' }]);
					renderVerdict({ problems: [], notes: [{}], unknown: [] });
					return byId('verdict').className + byId('verdict').textContent;""")
			.asString()).isEqualTo("No problems found on 1 of 2 nodes, but 1 note");
	}

	@Test
	void drainNeedsNoConfirmationWhileAnotherNodeTakesTheCalls() throws Exception {
		assertThat(browser
			.run("""
					const worker = (label, drain) => ({ node: { label, role: 'worker', state: 'UP', contracts: [{ name: 't.S', version: 1 }] }, view: { drain } });
					return ['ACTIVE', 'DRAINING'].map((drain) => {
						learn([worker('a', 'ACTIVE'), worker('b', drain)]);
						return drainWarning(known.get('a'));
					});"""))
			.extracting(JsonNode::asString)
			.satisfiesExactly((warning) -> assertThat(warning).isEmpty(), (warning) -> assertThat(warning)
				.startsWith("a is the last worker and the last node that serves t.S."));
	}

	@Test
	void urlMayHaveATrailingSlash() throws Exception {
		browser.open(shop.page() + "/");
		await(() -> assertThat(browser.text()).contains("live", "shop.Stock on stock"));
	}

	@Test
	void pastedLineBreaksAreSent() throws Exception {
		choose("shop.Orders", "search");
		browser.paste("#arguments textarea", "ada\nlovelace\n");
		assertThat(call("OK")).contains("\"ada\\nlovelace\\n/NEW");
	}

	@Test
	void enterSubmitsASingleLine() throws Exception {
		choose("shop.Orders", "search");
		browser.replace("#arguments textarea", "ada\n");
		await(() -> assertThat(texts("#response").get(0)).contains("\"ada/NEW"));
	}

	@ParameterizedTest
	@ValueSource(ints = { 300, 1200 })
	void whenValueIsTooLargeThenTheLimitIsNamed(int kilobytes) throws Exception {
		choose("shop.Stock", "count");
		browser.paste("#arguments textarea", "x".repeat(kilobytes * 1024));
		assertThat(call("Failed")).contains("has %d KB".formatted(kilobytes + 1),
				"the limit of 'spring.http.codecs.max-in-memory-size' is 256 KB");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			502 | A proxy gets no response from the server of this page (HTTP status 502)
			200 | a web page instead of data
			""")
	void whenAProxyRespondsWithItsOwnPageThenTheCauseIsNamed(int status, String cause) throws Exception {
		HttpServer proxy = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
		proxy.createContext("/", (exchange) -> {
			boolean page = exchange.getRequestURI().getPath().equals("/");
			exchange.getResponseHeaders().set("Content-Type", ClusterPage.CONTENT_TYPE);
			exchange.sendResponseHeaders(page ? 200 : status, 0);
			exchange.getResponseBody().write(page ? ClusterPage.html() : "<h1>Proxy</h1>".getBytes());
			exchange.close();
		});
		proxy.start();
		try {
			browser.open("http://127.0.0.1:" + proxy.getAddress().getPort());
			await(() -> assertThat(browser.text()).contains("no response", cause));
		}
		finally {
			browser.open("about:blank");
			proxy.stop(0);
		}
		assertThat(browser.console()).allSatisfy((line) -> assertThat(line).contains("502"));
	}

	@Test
	void protobufMessageIsSentInItsJsonFormAndHasFieldNumbers() throws Exception {
		choose("shop.Stock", "round");
		assertThat(texts("#signature")).containsExactly("round(price: google.type.Money) \u2192 google.type.Money");
		assertThat(texts("#types").get(0)).contains("google.type.Money {", "currencyCode: string  (field 1)",
				"units: int64  (field 2)");
		assertThat(call("OK")).contains("\"units\": \"1\"");
		browser.replace("#arguments textarea", "{\"currency_code\":\"EUR\",\"units\":%s,\"nanos\":5}".formatted(LONG));
		assertThat(call("OK")).contains("\"currencyCode\": \"EUR\"", "\"units\": \"%s\"".formatted(LONG))
			.doesNotContain("nanos");
	}

	@Test
	void protobufExampleHasOneFieldOfAOneof() throws Exception {
		choose("shop.Stock", "route");
		assertThat(texts("#types").get(0)).contains("get: string  (field 2, oneof pattern)");
		assertThat(call("OK")).contains("\"get\"").doesNotContain("\"put\"");
		browser.click("#types-section summary");
		browser.pictures("protobuf");
	}

	@Test
	void runbookHasATableAndLinksToOtherRunbooks() throws Exception {
		browser.open(shop.page() + "/a-node-is-not-ready");
		assertThat(texts("td code")).contains("rpcnet resume worker-2");
		browser.pictures("runbook");
		browser.click("td a[href=a-node-is-down]");
		await(() -> assertThat(texts("h1")).containsExactly("A node is down"));
	}

	private static void awaitChain() {
		// The calls of the form leave idle rows
		await(() -> assertThat(texts("#flows tr")).filteredOn((row) -> !row.equals("webstock0"))
			.satisfiesExactly((row) -> assertThat(row).matches("ordersstock[4-6].*"),
					(row) -> assertThat(row).matches("weborders[4-6].*")));
	}

	// Failed calls keep their note for about a minute
	private static void awaitNoProblems() {
		Awaitility.await().atMost(Duration.ofMinutes(2)).until(() -> texts("#problems li").isEmpty());
	}

	private static void choose(String contract, String method) throws Exception {
		browser.click("#contract option[value^='%s ']".formatted(contract));
		browser.click("#method option[value=%s]".formatted(method));
	}

	private static String call(String outcome) throws Exception {
		browser.click("#form button");
		await(() -> assertThat(texts("#response").get(0)).startsWith(outcome));
		return texts("#response").get(0);
	}

	private static List<String> texts(String selector) throws Exception {
		return browser
			.run("return [...document.querySelectorAll(arguments[0])].map((one) => one.textContent)", selector)
			.valueStream()
			.map(JsonNode::asString)
			.toList();
	}

	private static void await(ThrowingRunnable assertion) {
		Awaitility.await().atMost(Duration.ofSeconds(30)).untilAsserted(assertion);
	}

}
