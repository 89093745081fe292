package io.rpcnet.internal.tls;

import java.io.IOException;
import java.security.cert.X509Certificate;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.ssl.pem.PemContent;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.io.ClassPathResource;
import org.springframework.util.StringUtils;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcService;
import io.rpcnet.TestCertificates;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.transport.RpcServer;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.awaitility.Awaitility.await;

/**
 * Tests for {@link HostNameVerification}, with a server whose certificate is for another
 * host than its address.
 */
@ExtendWith(OutputCaptureExtension.class)
class HostNameVerificationTests {

	private static final String MISMATCH = "it is for [DNS:shop.example.com], not for '127.0.0.1'";

	private static final String ORDERS = "--rpcnet.client.contracts.hosts-orders.";

	private static final String STOCK = "--rpcnet.client.contracts.hosts-stock.";

	private static final String DIRECTORS = "--rpcnet.client.directors=${shop}";

	private static final String IDENTITY = "--rpcnet.client.ssl.peer-identities=shop.example.com";

	private static final String VERIFY = "--rpcnet.client.ssl.verify-host-names=";

	private static final String DEVELOPMENT = "--rpcnet.dev.enabled=true";

	private static final String REGION = "--rpcnet.director.regions[0].";

	private static final TestCertificates ca = new TestCertificates();

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withTls()
		.properties("rpcnet.cluster.enabled=false", "rpcnet.client.wait-for-worker=100ms");

	private static String shop;

	@BeforeAll
	static void start() {
		shop = nodes.start(Shop.class, nodes.certificate(ca, ca.named("shop.example.com")))
			.getBean(RpcServer.class)
			.advertisedAddress();
	}

	@Test
	void peerIdentitiesReplaceTheHostOnlyForTheirContract(CapturedOutput output) {
		try (ConfigurableApplicationContext caller = caller(ORDERS + "addresses=${shop}", STOCK + "addresses=${shop}",
				ORDERS + "peer-identities=shop.example.com")) {
			assertCalled(caller.getBean(Orders.class)::place);
			assertRejected(caller.getBean(Stock.class)::count);
			assertThat(output).containsOnlyOnce("Rejected a server: " + shop);
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { DIRECTORS, DIRECTORS + " " + IDENTITY + " " + VERIFY + true,
			ORDERS + "addresses=${shop} " + ORDERS + "peer-identities=shop.example.com " + VERIFY + true,
			ORDERS + "addresses=dns:${shop} " + IDENTITY + " " + VERIFY + false })
	void serverOfAnotherHostIsRejected(String arguments) {
		try (ConfigurableApplicationContext caller = caller(arguments.split(" "))) {
			assertRejected(caller.getBean(Orders.class)::place);
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { DIRECTORS + " " + IDENTITY, DIRECTORS + " " + VERIFY + false,
			ORDERS + "addresses=${shop} " + IDENTITY, ORDERS + "addresses=${shop} " + VERIFY + false })
	void eachFixOfTheMessageWorks(String arguments) {
		try (ConfigurableApplicationContext caller = caller(arguments.split(" "))) {
			assertCalled(caller.getBean(Orders.class)::place);
		}
	}

	@Test
	@Tag("slow")
	@SuppressWarnings("try")
	void regionWithItsOwnBundleIsVerifiedDespiteThePeerIdentitiesOfTheClient(CapturedOutput output) {
		try (ConfigurableApplicationContext director = caller(IDENTITY, "--rpcnet.cluster.enabled=true",
				"--rpcnet.node.role=director", "--rpcnet.director.forward=hosts.*",
				"--rpcnet.director.overflow=hosts.*", REGION + "name=west", REGION + "directors=${shop}",
				REGION + "ssl.bundle=node")) {
			await().atMost(SOON).untilAsserted(() -> assertThat(output).contains(MISMATCH));
		}
	}

	@Test
	@Tag("slow")
	void developmentCertificateMatchesEveryHost() {
		String directory = "--rpcnet.dev.directory=" + nodes.newDirectory().resolve("dev");
		try (ConfigurableApplicationContext server = nodes.start(Shop.class, DEVELOPMENT, directory,
				"--rpcnet.server.address=127.0.0.2");
				ConfigurableApplicationContext caller = nodes.start(Caller.class, DEVELOPMENT, directory,
						ORDERS + "addresses=127.0.0.2:" + server.getBean(RpcServer.class).address().getPort())) {
			assertCalled(caller.getBean(Orders.class)::place);
		}
	}

	@Test
	void storedDevelopmentCaIsRecognizedOnlyIfItIsTheOnlyCa() throws IOException {
		X509Certificate stored = PemContent.load(new ClassPathResource("stored/dev/ca.pem").getFilePath())
			.getCertificates()
			.get(0);
		X509Certificate other = PemContent.of(ca.authorityPem()).getCertificates().get(0);
		assertThat(HostNameVerification.isDevelopment(stored)).isTrue();
		assertThat(HostNameVerification.isDevelopment(stored, other)).isFalse();
	}

	@ParameterizedTest
	@CsvSource({ "--rpcnet.cluster.seeds=127.0.0.1:1 " + VERIFY + true + ", gossip or a registry",
			DIRECTORS + " " + VERIFY + false + ", verify-host-names' is false" })
	void unverifiedAddressesNeedATrustStore(String arguments, String reason) {
		assertThatException().isThrownBy(() -> startWithoutTrustStore(arguments))
			.withStackTraceContaining("[any-server-trusted]")
			.withStackTraceContaining(reason)
			.withStackTraceContaining("spring.ssl.bundle.pem.public.truststore.certificate");
	}

	@ParameterizedTest
	@ValueSource(strings = { DIRECTORS, DIRECTORS + " " + IDENTITY })
	void verifiedServersNeedNoTrustStore(String arguments) {
		assertThatNoException().isThrownBy(() -> startWithoutTrustStore(arguments));
	}

	private static void startWithoutTrustStore(String arguments) {
		caller("%s --rpcnet.cluster.enabled=%s --rpcnet.client.ssl.bundle=public --spring.ssl.bundle.pem.public.protocol=TLS"
			.formatted(arguments, arguments.contains("seeds"))
			.split(" ")).close();
	}

	private static ConfigurableApplicationContext caller(String... arguments) {
		return nodes.start(Caller.class, nodes.certificate(ca, ca.node("caller")),
				StringUtils.addStringToArray(arguments, "--shop=" + shop));
	}

	private static void assertCalled(Runnable call) {
		await().atMost(SOON).ignoreException(RpcException.class).untilAsserted(call::run);
	}

	private static void assertRejected(Runnable call) {
		await().atMost(SOON)
			.untilAsserted(() -> assertThatExceptionOfType(RpcException.class).isThrownBy(call::run)
				.withMessageContainingAll(MISMATCH, "'rpcnet.client.ssl.peer-identities'",
						"'rpcnet.client.ssl.verify-host-names' to false"));
	}

	@RpcContract(name = "hosts.Orders")
	public interface Orders {

		int place();

	}

	@RpcContract(name = "hosts.Stock")
	public interface Stock {

		int count();

	}

	@RpcService
	static class ShopService implements Orders, Stock {

		@Override
		public int place() {
			return 1;
		}

		@Override
		public int count() {
			return 1;
		}

	}

	@EnableAutoConfiguration
	@Import(ShopService.class)
	static class Shop {

	}

	@EnableAutoConfiguration
	@ImportRpcClients(types = { Orders.class, Stock.class })
	static class Caller {

		// Clients are created at startup only if they are injected
		@Bean
		Runnable checkout(Orders orders) {
			return orders::place;
		}

	}

}
