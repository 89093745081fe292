package io.rpcnet.docs.payouts;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.docs.GuideApplication;
import io.rpcnet.docs.GuideTokens;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for what the guide says of who may call what.
 */
@Tag("slow")
class PayoutTests {

	@RegisterExtension
	static final GuideApplication server = GuideApplication.ofRpc(PayoutApplication.class,
			"shop-node.yml,shop-issuer.yml,shop-identities.yml,shop-async.yml");

	private static ConfigurableApplicationContext start(Class<?> application, String settings, String... more) {
		return server.start(application, settings,
				Stream.concat(Stream.of("--rpcnet.cluster.seeds=" + server.seed(), "--rpcnet.cluster.port=0",
						"--rpcnet.cluster.address=127.0.0.1", "--rpcnet.client.wait-for-worker=1m",
						"--rpcnet.client.timeout=1m"), Stream.of(more))
					.toArray(String[]::new));
	}

	private static void assertRefused(Runnable call, RpcStatus status) {
		assertThatExceptionOfType(RpcException.class).isThrownBy(call::run)
			.satisfies((ex) -> assertThat(ex.status()).isEqualTo(status));
	}

	@Test
	void certificateHasThePermissionsOfItsNames() {
		try (ConfigurableApplicationContext checkout = start(PayoutClient.class, "checkout.yml")) {
			Payouts payouts = checkout.getBean(Payouts.class);
			assertThat(payouts.limit().block()).isEqualTo(10_000);
			assertRefused(() -> payouts.pay("ada", 1, null), RpcStatus.PERMISSION_DENIED);
		}
	}

	@Test
	void tokenFromAFile() throws IOException {
		Files.writeString(server.certificates().resolve("rpc"),
				GuideTokens.token(server, "checkout-1", "payouts:read", "payouts:write"));
		try (ConfigurableApplicationContext checkout = start(PayoutClient.class, "checkout.yml,checkout-token.yml")) {
			Payouts payouts = checkout.getBean(Payouts.class);
			assertThat(payouts.pay("ada", 300, null)).isEqualTo("ada gets 300 from checkout-1");
			assertThat(payouts.refund("ada", 500).block()).isEqualTo("ada gets back 500");
			assertRefused(() -> payouts.refund("ada", 501).block(), RpcStatus.PERMISSION_DENIED);
		}
	}

	@Test
	void streamEndsWithTheTokenOfItsCaller() {
		// On a busy machine, a short token may end before the call begins
		assertThat(Stream.of(2, 10, 60).anyMatch((seconds) -> streamEndsWithAToken(Duration.ofSeconds(seconds))))
			.isTrue();
	}

	private static boolean streamEndsWithAToken(Duration life) {
		String token = GuideTokens.token(server, "checkout-1", life, "payouts:read");
		try (ConfigurableApplicationContext checkout = start(PayoutClient.class, "checkout.yml",
				"--rpcnet.client.token.value=" + token)) {
			return Integer.valueOf(10_000)
				.equals(checkout.getBean(Payouts.class).follow(null).blockLast(Duration.ofMinutes(2)));
		}
		catch (RpcException ex) {
			assertThat(ex.status()).isEqualTo(RpcStatus.UNAUTHENTICATED);
			return false;
		}
	}

	@Test
	void callerIsKnownToWhatHandlersRunAside() {
		try (ConfigurableApplicationContext checkout = start(PayoutClient.class, "checkout.yml",
				"--rpcnet.client.token.value=" + GuideTokens.token(server, "checkout-1", "payouts:read"))) {
			assertThat(checkout.getBean(Payouts.class).writer().block()).isEqualTo("checkout-1");
		}
	}

	@Test
	void tokenOfABean() {
		try (ConfigurableApplicationContext checkout = start(VaultClient.class, "checkout.yml")) {
			assertThat(checkout.getBean(Payouts.class).pay("ada", 300, null))
				.isEqualTo("ada gets 300 from tokens/checkout");
		}
	}

	@Test
	void whoRelaysNothingIsNobody() {
		try (ConfigurableApplicationContext checkout = start(PayoutClient.class, "checkout.yml,checkout-relay.yml")) {
			assertRefused(() -> checkout.getBean(Payouts.class).limit().block(), RpcStatus.UNAUTHENTICATED);
		}
	}

	@Test
	void settingsInPlaceOfAnnotations() {
		try (ConfigurableApplicationContext other = server.start(PayoutApplication.class,
				"shop-node.yml,shop-issuer.yml,shop-permissions.yml", "--rpcnet.server.port=0",
				"--rpcnet.server.address=127.0.0.1", "--rpcnet.cluster.enabled=false")) {
			assertThat(other.isRunning()).isTrue();
		}
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@ImportRpcClients(types = Payouts.class)
	@Import(VaultTokenProvider.class)
	static class VaultClient {

		@Bean
		Vault vault() {
			return (path) -> GuideTokens.token(server, path, "payouts:write");
		}

	}

}
