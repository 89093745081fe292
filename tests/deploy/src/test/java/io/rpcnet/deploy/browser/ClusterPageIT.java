package io.rpcnet.deploy.browser;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.deploy.support.CountingClient;
import io.rpcnet.deploy.support.KeptCluster;
import io.rpcnet.deploy.support.Programs;
import io.rpcnet.deploy.support.Script;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the page of the cluster, which a browser shows while clients call the cluster
 * of a demo.
 */
@Tag("browser")
class ClusterPageIT {

	private static final Duration SOON = Duration.ofMinutes(1);

	private static final String MARKUP = "<img src=x onerror=alert(1)>";

	@TempDir
	private static Path directory;

	private static KeptCluster cluster;

	/** The time for several JVMs to start at once on a busy machine. */
	private static final Duration WORKER_STARTUP = Duration.ofMinutes(4);

	private static ConfigurableApplicationContext till;

	private static Disposable calls;

	private static Browser browser;

	private final List<Process> workers = new ArrayList<>();

	@BeforeAll
	static void start() throws Exception {
		Programs.require("chromium", "chromedriver");
		cluster = KeptCluster.start(directory, new byte[0], "--workers", "4", "--directors", "2");
		till = new SpringApplicationBuilder(CountingClient.class).web(WebApplicationType.NONE)
			.run("--spring.main.banner-mode=off", "--rpcnet.cluster.enabled=false", "--rpcnet.dev.enabled=true",
					"--rpcnet.dev.directory=" + KeptCluster.certificates(directory),
					"--rpcnet.client.directors=" + cluster.rpc("director-1") + "," + cluster.rpc("director-2"));
		CountingClient.WordCount words = till.getBean(CountingClient.WordCount.class);
		calls = Flux.interval(Duration.ofMillis(10))
			.onBackpressureDrop()
			.flatMap((number) -> words.count("some words".getBytes()).onErrorResume((failure) -> Mono.empty()))
			.subscribe();
		browser = new Browser(directory);
	}

	@AfterAll
	static void stop() throws Exception {
		browser.close();
		calls.dispose();
		till.close();
		cluster.stop();
	}

	@BeforeEach
	void open() throws Exception {
		browser.look(1400, "light");
		browser.open(cluster.actuator("director-1") + "/rpcnetui");
	}

	@AfterEach
	void endWorkers() throws Exception {
		assertThat(browser.console()).isEmpty();
		for (Process worker : this.workers) {
			worker.destroyForcibly().onExit().join();
		}
	}

	private static void awaitText(Duration longest, String... texts) {
		Awaitility.await()
			.atMost(longest)
			.pollInterval(Duration.ofMillis(200))
			.untilAsserted(() -> assertThat(browser.text()).contains(texts));
	}

	private Process startWorker(String label, String... arguments) throws Exception {
		Process worker = cluster.startWorker(label, directory.resolve("worker-" + this.workers.size() + ".log"),
				arguments);
		this.workers.add(worker);
		return worker;
	}

	@Test
	void nodesAndWhoCallsWhomAppear() {
		awaitText(SOON, "6 nodes", "worker-4", "director-2");
		Awaitility.await()
			.atMost(SOON)
			.untilAsserted(() -> assertThat(
					browser.run("return document.querySelectorAll('#picture g > path').length").asInt())
				.isGreaterThanOrEqualTo(10));
		awaitText(SOON, "live", "p99 \u2264");
	}

	@Test
	void forwardedCallsAreListedOnceWithTheWorkersThatServeThem() {
		awaitText(SOON, "text.WordCount on worker-1, worker-2, worker-3, worker-4", ": bytes) \u2192 ");
		Awaitility.await().atMost(SOON).untilAsserted(() -> assertThat(browser.run("""
				const rateOf = (text) => Number(/[\\d.]+(?= calls)|^[\\d.]+$/.exec(text));
				return rateOf(document.querySelector('.method[data-key$=".count"]').cells[1].textContent)
					/ rateOf(document.querySelector('#total').textContent) || 0""").asDouble()).isBetween(0.9, 1.1));
	}

	@Test
	void killedFrozenSlowAndDrainedWorkersAreSentences() throws Exception {
		Process killed = startWorker("killed");
		Process frozen = startWorker("frozen");
		startWorker("drained");
		awaitText(WORKER_STARTUP, "9 nodes");
		startWorker("slow", "--sample.slow-share=1");
		awaitText(WORKER_STARTUP, "10 nodes");
		awaitText(SOON, "slow responds", "\u00d7 slower than comparable nodes, and receives");
		killed.destroyForcibly();
		awaitText(SOON, "killed does not respond");
		Programs.signal(frozen.pid(), "STOP");
		awaitText(SOON, "frozen does not respond");
		drain("drained");
		awaitText(SOON, "drained has been drained for", "and accepts no calls");
		browser.pictures("page");
		assertThat(browser.run("return [...document.querySelectorAll('#problems a')].map((link) => link.href)"))
			.hasSizeGreaterThanOrEqualTo(4)
			.allSatisfy((link) -> assertThat(link.asString()).startsWith(cluster.actuator("director-1")));
	}

	private static void drain(String label) throws Exception {
		Script.Result result = Script.result(new ProcessBuilder("sh", "-c",
				"java -jar ../../rpcnet-cli/target/rpcnet drain %s --to %s --ca %s --certificate %s --key %s".formatted(
						label, cluster.rpc("director-1"), file("ca.pem"), file("node.pem"), file("node-key.pem")))
			.start());
		assertThat(result.status()).as(result.err()).isZero();
	}

	private static Path file(String name) {
		return KeptCluster.certificates(directory).resolve(name);
	}

	@Test
	void textOfOthersStaysText() throws Exception {
		startWorker(MARKUP, "--spring.application.version=" + MARKUP, "--rpcnet.node.tags.html=<b>tag</b>",
				"--rpcnet.node.zone=" + MARKUP);
		awaitText(WORKER_STARTUP, MARKUP);
		assertThat(browser.run("return document.images.length").asInt()).isZero();
	}

	@Test
	void methodIsCalled() throws Exception {
		Awaitility.await()
			.atMost(SOON)
			.until(() -> browser.run("return document.querySelectorAll('#contract option').length").asInt() == 2);
		browser.type("#contract", "text.WordCount");
		browser.replace("#arguments textarea", "tea tea");
		browser.click("#form button");
		awaitText(SOON, "\"tea\"", "ms from worker-", "rpcnet call text.WordCount.count ", "='tea tea'");
	}

	@Test
	void certificateThatEndsIsASentence() throws Exception {
		Path keys = directory.resolve("keys.p12");
		Script.Result made = Script.result(
				new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "keytool").toString(), "-genkeypair",
						"-keyalg", "EC", "-alias", "node", "-dname", "CN=node", "-startdate", "-24d", "-validity", "30",
						"-storetype", "PKCS12", "-storepass", "changeit", "-keystore", keys.toString())
					.start());
		assertThat(made.status()).as(made.err()).isZero();
		Path log = directory.resolve("worker-" + this.workers.size() + ".log");
		startWorker("alone", "--rpcnet.cluster.enabled=false", "--rpcnet.security.identities.[*]=compute:execute",
				"--rpcnet.server.ssl.bundle=node", "--spring.ssl.bundle.jks.node.keystore.location=file:" + keys,
				"--spring.ssl.bundle.jks.node.keystore.password=changeit",
				"--spring.ssl.bundle.jks.node.truststore.location=file:" + keys,
				"--spring.ssl.bundle.jks.node.truststore.password=changeit");
		browser.open("http://127.0.0.1:" + managementPort(log) + "/actuator/rpcnetui");
		awaitText(SOON, "The certificate of alone expires in 5 days (bundle node)");
	}

	private static String managementPort(Path log) {
		Pattern started = Pattern.compile("Netty started on port (\\d+)");
		return Awaitility.await()
			.atMost(WORKER_STARTUP)
			.until(() -> started.matcher(Files.readString(log)).results().map((found) -> found.group(1)).findFirst(),
					Optional::isPresent)
			.orElseThrow();
	}

}
