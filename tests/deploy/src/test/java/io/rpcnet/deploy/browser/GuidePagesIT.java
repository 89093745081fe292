package io.rpcnet.deploy.browser;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

import io.rpcnet.deploy.support.Programs;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the web pages of the guide, which a browser opens from the disk.
 */
@Tag("browser")
class GuidePagesIT {

	private static final Path PAGES = Path.of("../../src-docs/target/generated-docs").toAbsolutePath().normalize();

	private static final String SEARCH = "#guide-words";

	private static final String ENTER = "\uE007";

	private static final String ARROW_DOWN = "\uE015";

	private static final String WIDE_TABLES = """
			return [...document.querySelectorAll('.scroll')].filter((box) => box.scrollWidth > box.clientWidth).length""";

	@TempDir
	private static Path directory;

	private static Browser browser;

	@BeforeAll
	static void start() throws Exception {
		Programs.require("chromium", "chromedriver");
		assertThat(PAGES.resolve("guide-index.js")).as("made with the profile docs").exists();
		browser = new Browser(directory);
	}

	@AfterAll
	static void stop() throws Exception {
		browser.close();
	}

	@AfterEach
	void consoleIsEmpty() throws Exception {
		assertThat(browser.console()).isEmpty();
	}

	private static void open(String page) throws Exception {
		browser.open(PAGES.toUri() + page);
	}

	private static void search(String words) throws Exception {
		browser.type(SEARCH, words);
		Awaitility.await()
			.atMost(Duration.ofMinutes(1))
			.until(() -> browser.run("return document.querySelectorAll('#guide-hits a').length").asInt() > 0);
	}

	private static void awaitPage(String address) {
		Awaitility.await()
			.atMost(Duration.ofMinutes(1))
			.until(() -> browser.run("return location.href").asString().endsWith("/" + address));
	}

	@ParameterizedTest
	@CsvSource(textBlock = """
			getting started, getting-started
			architecture, concepts
			configuration, configuration-properties
			CLI, cli
			mTLS, tls
			mutual TLS, tls
			CA, tls
			certificate rotation, tls
			authentication, security
			authorization, security
			access control, security
			vulnerability, threat-model
			threat model, threat-model
			service discovery, service-discovery
			SWIM, membership
			split brain, service-discovery
			load balancer, load-balancing
			consistent hashing, load-balancing
			sticky, load-balancing
			canary, load-balancing
			failover, directors
			multi-region, directors
			NAT, directors
			retries, timeouts-and-retries
			retry, timeouts-and-retries
			timeout, timeouts-and-retries
			circuit breaker, timeouts-and-retries
			delivery guarantees, delivery
			load shedding, limits
			backpressure, services
			streaming, services
			serialization, serialization
			compression, serialization
			graceful shutdown, health
			zero downtime, rolling-updates
			rollback, rolling-updates
			compatibility, compatibility
			migration, migration
			monitoring, metrics
			troubleshooting, runbooks
			thread dump, runbooks
			GraalVM, deployment
			service mesh, faq
			Kubernetes, kubernetes
			Docker Compose, deployment
			Python, http
			headers, clients
			without a cluster, clients
			""")
	void usualTermFindsItsPageFirst(String term, String page) throws Exception {
		open("index.html");
		search(term);
		assertThat(browser.run("return document.querySelector('#guide-hits a').pathname").asString())
			.endsWith("/" + page + ".html");
	}

	@Test
	void wordsLeadToTheSectionWithThemInItsHeading() throws Exception {
		browser.look(1400, "light");
		open("index.html");
		search("timeouts deadline");
		browser.type(SEARCH, ENTER);
		awaitPage("timeouts-and-retries.html#timeouts");
	}

	@Test
	void pageIsFoundBeforeItsSections() throws Exception {
		browser.look(400, "light");
		open("wire.html");
		search("health");
		assertThat(browser.text()).contains("Health checks and graceful shutdown › ");
		browser.click("#guide-hits a");
		awaitPage("health.html");
	}

	@Test
	void arrowsChooseAnotherPlace() throws Exception {
		open("index.html");
		search("metrics");
		browser.type(SEARCH, ARROW_DOWN + ENTER);
		Awaitility.await()
			.atMost(Duration.ofMinutes(1))
			.until(() -> !browser.run("return location.href").asString().endsWith("/index.html"));
		assertThat(browser.run("return location.href").asString()).doesNotEndWith("/metrics.html");
	}

	@Test
	void noPageOrTableIsWiderThanAPhone() throws Exception {
		browser.look(400, "light");
		for (String page : pages()) {
			open(page);
			assertThat(browser.run("return document.documentElement.scrollWidth").asInt()).as(page)
				.isLessThanOrEqualTo(400);
			assertThat(browser.run(WIDE_TABLES).asInt()).as("tables of %s that scroll", page).isZero();
		}
	}

	@Test
	void eachLinkToTheJavadocLeadsToAPage() throws Exception {
		List<String> targets = new ArrayList<>();
		for (String page : pages()) {
			Pattern.compile("href=\"(api/[^\"#]+)")
				.matcher(Files.readString(PAGES.resolve(page)))
				.results()
				.forEach((link) -> targets.add(link.group(1)));
		}
		assertThat(targets).contains("api/io/rpcnet/RpcException.html")
			.allSatisfy((target) -> assertThat(PAGES.resolve(target)).exists());
	}

	@Test
	void pagesArePictures() throws Exception {
		for (String colours : List.of("light", "dark")) {
			for (int width : new int[] { 400, 1400 }) {
				browser.look(width, colours);
				open("metrics.html");
				browser.picture(Path.of("target/guide-%s-%d.png".formatted(colours, width)));
			}
		}
	}

	private static List<String> pages() throws Exception {
		open("index.html");
		return browser.run("return [...document.querySelectorAll('#guide-menu a')].map((a) => a.getAttribute('href'))")
			.valueStream()
			.map(JsonNode::asString)
			.toList();
	}

}
