package io.rpcnet.deploy.drills;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.rpcnet.deploy.drills.DrillProgram.OrderService;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Applies incidents to three ordinary services without directors, and checks that
 * {@code rpcnet why} names their origin first.
 */
@Tag("drills")
class DrillsIT {

	private static final String ORDERS_FAIL = "critical ClientCallsFail shop.Orders";

	private static final String STOCK_FAILS = "critical ClientCallsFail shop.Stock";

	private static final String VICTIMS = "Affects orders (shop.Orders.place), then shop";

	private static DrillCluster cluster;

	private static DrillAlerts alerts;

	@BeforeAll
	static void start(@TempDir Path directory) throws Exception {
		cluster = DrillCluster.shop(directory);
		alerts = new DrillAlerts(cluster, 15);
	}

	@AfterAll
	static void stop() {
		cluster.close();
		alerts.close();
	}

	@BeforeEach
	void repair() throws Exception {
		cluster.repair();
		await().atMost(Duration.ofMinutes(1))
			.untilAsserted(() -> assertThat(alerts.firing()).doesNotContain(ORDERS_FAIL, STOCK_FAILS));
	}

	private static void replaceStock(Class<?> application, String... properties) throws Exception {
		cluster.replace("stock-1", application, properties);
		cluster.replace("stock-2", application, properties);
	}

	private static void assertOutage(String alert, String... problem) {
		assertThat(cluster.awaitFirstProblem(problem).status()).isOne();
		awaitAlert(alert);
		// The diagnosis must also hold once queues have filled
		cluster.awaitFirstProblem(problem);
	}

	private static void awaitAlert(String alert) {
		await().atMost(Duration.ofMinutes(3))
			.pollInterval(Duration.ofSeconds(1))
			.untilAsserted(() -> assertThat(alerts.firing()).contains(alert));
	}

	@Test
	void allInstancesAreGone() throws Exception {
		cluster.stop("stock-1");
		cluster.stop("stock-2");
		assertOutage(STOCK_FAILS, "No member of the cluster serves shop.Stock", VICTIMS);
	}

	@Test
	void instanceIsFrozen() throws Exception {
		cluster.freeze("stock-2");
		cluster.awaitFirstProblem("\u2715 stock-2 ");
	}

	@Test
	void certificateHasExpired() throws Exception {
		Instant expiry = Instant.now().plusSeconds(40);
		cluster.replace("stock-2", StockService.class, cluster.authority.node(Duration.between(Instant.now(), expiry)));
		await().atMost(Duration.ofMinutes(1)).until(() -> Instant.now().isAfter(expiry));
		cluster.awaitFirstProblem("stock-2", "expired");
		awaitAlert("critical CertificateExpired");
		// By then, the token of the old connection has expired
		cluster.awaitFirstProblem("The certificate of stock-2 has expired", VICTIMS);
	}

	@Test
	void instanceFailsHalfOfItsCalls() throws Exception {
		cluster.inject("half", "stock-2");
		cluster.awaitFirstProblem("shop.Stock.count fails on stock-2:", "IllegalStateException: The disk is full",
				VICTIMS);
	}

	@Test
	void instanceHasWrongNamespace() throws Exception {
		cluster.replace("stock-2", StockService.class, "--rpcnet.cluster.namespace=staging");
		cluster.awaitFirstProblem(cluster.port("stock-2", "gossip") + " cannot join",
				"'rpcnet.cluster.namespace' is 'staging'");
	}

	@Test
	void instanceIsSlow() throws Exception {
		cluster.inject("slow", "stock-2");
		cluster.awaitFirstProblem("stock-2 responds in", "Waiting in Database.query(");
	}

	@Test
	void callerFloodsService() throws Exception {
		replaceStock(StockService.class, "--rpcnet.server.max-concurrent-requests=5");
		cluster.inject("flood", "shop");
		cluster.awaitFirstProblem("fail at a limit on stock-1, stock-2", "Limit: rpcnet.server.max-concurrent-requests",
				"shop sends", "(shop.Stock.price,");
		assertThat(cluster.rpcnet("callers", "shop.Stock").out().lines()).element(1)
			.asString()
			.matches("shop +shop.Stock.price .*");
	}

	@Test
	void databaseIsSlow() throws Exception {
		cluster.inject("database", "stock-1", "stock-2");
		assertOutage(ORDERS_FAIL, "shop.Stock.count times out on stock-1, stock-2", "Waiting in Database.query(",
				VICTIMS);
		assertThat(cluster.rpcnet("check", "--calls").status()).isOne();
		assertThat(cluster.rpcnet("check").err()).contains("shop.Stock.count times out");
	}

	@Test
	void tokenIssuerIsDown() {
		cluster.stopIssuer();
		assertOutage(ORDERS_FAIL, "orders cannot get a token", "ConnectException", VICTIMS);
	}

	@Test
	void serviceHasWrongCertificateAuthority() throws Exception {
		cluster.replace("orders", OrderService.class, new DrillAuthority(cluster.directory).node(Duration.ofDays(1)));
		assertOutage(ORDERS_FAIL, "No member of the cluster serves shop.Orders", "cannot join",
				"certificate authority (CA)");
	}

	@Test
	void callerRetriesInALoop() throws Exception {
		cluster.inject("unavailable", "stock-1", "stock-2");
		cluster.inject("retry", "shop");
		assertOutage(STOCK_FAILS, "shop.Stock.price fails on stock-1, stock-2", "The price list is being rebuilt",
				"shop sends 100%");
	}

	@Test
	void methodWasRenamed() throws Exception {
		replaceStock(DrillProgram.RenamedMethod.class, "--spring.application.version=1.1");
		assertOutage(ORDERS_FAIL, "orders calls shop.Stock.reserve, which stock 1.1 lacks", VICTIMS);
	}

	@Test
	void fieldWasRenamed() throws Exception {
		replaceStock(DrillProgram.RenamedField.class);
		assertOutage(ORDERS_FAIL, "orders cannot decode the responses of shop.Stock.count");
	}

	@Test
	void eventLoopIsBlocked() throws Exception {
		cluster.inject("blocking", "stock-1", "stock-2");
		cluster.awaitFirstProblem("shop.Stock.shelves blocks an event loop on stock-");
	}

	@Test
	void instanceWasLeftDrained() throws Exception {
		cluster.drain("stock-2");
		assertThat(cluster.rpcnet("check").out()).contains("stock-2 is DRAIN");
		awaitAlert("warning NodeDrained");
		cluster.awaitFirstProblem("! stock-2 has been drained for");
	}

	@Test
	void timeoutIsTooShortAndIsRaisedWithoutARestart() throws Exception {
		cluster.addLibraries("cloud", Class.forName("org.springframework.cloud.context.refresh.ContextRefresher"));
		Path policies = Files.writeString(cluster.directory.resolve("policies.properties"),
				"rpcnet.client.contracts[shop.Stock].timeout=200ms");
		cluster.replace("orders", OrderService.class, "--libraries=cloud", "--spring.config.import=file:" + policies,
				"--management.endpoints.web.exposure.include=prometheus,refresh");
		cluster.inject("slow", "stock-1", "stock-2");
		assertOutage(ORDERS_FAIL, "shop.Stock.count times out", "orders gives up after about 2",
				"[shop.Stock].timeout'", VICTIMS);
		Files.writeString(policies, "rpcnet.client.contracts[shop.Stock].timeout=3s");
		HttpClient.newHttpClient()
			.send(HttpRequest
				.newBuilder(URI.create("http://127.0.0.1:%d/actuator/refresh".formatted(cluster.port("orders", "web"))))
				.POST(HttpRequest.BodyPublishers.noBody())
				.build(), HttpResponse.BodyHandlers.discarding());
		// The slowdown remains a warning
		await().atMost(DrillCluster.DETECTION)
			.pollInterval(Duration.ofSeconds(1))
			.until(() -> cluster.rpcnet("why").status() == 0);
		assertThat(cluster.rpcnet("policies", "shop.Stock.count").out()).containsPattern("timeout +3s +orders ")
			.containsPattern("timeout +5s +shop ");
	}

	@Test
	void twoFaultsStaySeparate() throws Exception {
		cluster.inject("bug", "orders");
		cluster.inject("unavailable", "stock-1", "stock-2");
		await().atMost(DrillCluster.DETECTION)
			.untilAsserted(
					() -> assertThat(cluster.rpcnet("why").out().lines().filter((line) -> line.startsWith("\u2715")))
						.satisfiesExactlyInAnyOrder(
								(line) -> assertThat(line).contains("shop.Orders.place fails on orders"),
								(line) -> assertThat(line).contains("shop.Stock.price fails on stock-")));
	}

}
