package io.rpcnet.docs.deployment;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.context.ConfigurableApplicationContext;

import io.rpcnet.client.RpcClientFactory;
import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.docs.GuideApplication;
import io.rpcnet.docs.GuideTokens;
import io.rpcnet.docs.Program;
import io.rpcnet.docs.shop.Orders;
import io.rpcnet.docs.shop.ShopApplication;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the guide's examples of a cluster outside development mode.
 */
@Tag("slow")
class ProductionTests {

	@RegisterExtension
	static final GuideApplication seed = GuideApplication.ofRpc(ShopApplication.class,
			"shop-node.yml,shop-issuer.yml,operators.yml");

	@Test
	void productionNodeStartsWithoutWarningAndOperatorDiagnosesIt() throws Exception {
		// The second file makes the test use the key of the issuer instead of its address
		try (ConfigurableApplicationContext node = start("shop-production.yml,shop-issuer.yml",
				"--rpcnet.cluster.seeds=" + seed.seed(), "--rpcnet.cluster.namespace=rpcnet",
				"--rpcnet.client.token.value=" + GuideTokens.token(seed, "shop"), "--rpcnet.warnings.fail=true")) {
			Awaitility.await().until(() -> seed.bean(ClusterMembership.class).nodes().all().size() == 2);
			Orders orders = node.getBean(RpcClientFactory.class).create(Orders.class);
			RecentOrders recent = new RecentOrders(orders);
			assertThat(recent.of("ada").count().block(Duration.ofMinutes(1))).isEqualTo(10);
			assertThat(recent.withRetries("ada").count().block(Duration.ofMinutes(1))).isEqualTo(10);
			// Exits with 3 unless it sees both nodes
			Awaitility.await().untilAsserted(() -> Program.run(why()));
		}
	}

	@Test
	void nodeWithoutTlsCallsItself() {
		try (ConfigurableApplicationContext node = start("plaintext.yml", "--rpcnet.warnings.fail=true")) {
			Orders orders = node.getBean(RpcClientFactory.class).create(Orders.class);
			assertThat(orders.customerOf("o-1").block(Duration.ofMinutes(1))).isEqualTo("ada");
		}
	}

	private static ConfigurableApplicationContext start(String settings, String... more) {
		Stream<String> local = Stream.of("--rpcnet.server.address=127.0.0.1", "--rpcnet.server.port=0",
				"--rpcnet.cluster.address=127.0.0.1", "--rpcnet.cluster.port=0", "--rpcnet.client.wait-for-worker=1m",
				"--rpcnet.client.timeout=1m");
		return seed.start(ShopApplication.class, settings,
				Stream.concat(local, Stream.of(more)).toArray(String[]::new));
	}

	private static ProcessBuilder why() throws IOException {
		String shown = Files.readString(Path.of("src/docs/examples/why.sh"));
		String arguments = shown.replace("shop.example.org:7945", "127.0.0.1:" + seed.port())
			.replaceFirst("rpcnet ", "")
			.replace("\\\n", "");
		List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin/java").toString(),
				"-cp", System.getProperty("java.class.path"), "io.rpcnet.cli.RpcNetCommand"));
		command.addAll(List.of(arguments.strip().split("\\s+")));
		return new ProcessBuilder(command).directory(seed.certificates().toFile());
	}

}
