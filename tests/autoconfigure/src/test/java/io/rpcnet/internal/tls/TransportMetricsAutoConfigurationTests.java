package io.rpcnet.internal.tls;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;

import javax.net.ssl.KeyManagerFactory;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.netty.handler.ssl.ClientAuth;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundleKey;
import org.springframework.boot.ssl.SslManagerBundle;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import io.rpcnet.TestCertificates;
import io.rpcnet.internal.observability.CertificateMetrics;
import io.rpcnet.service.RpcServiceAutoConfiguration;
import io.rpcnet.transport.TransportAutoConfiguration;
import io.rpcnet.transport.TransportMetricsAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link TransportMetricsAutoConfiguration} and {@link ChainCertificate}.
 */
class TransportMetricsAutoConfigurationTests {

	@TempDir
	private static Path directory;

	private static String[] certificate;

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(
				AutoConfigurations.of(MetricsAutoConfiguration.class, CompositeMeterRegistryAutoConfiguration.class,
						SslAutoConfiguration.class, TransportAutoConfiguration.class, RpcServiceAutoConfiguration.class,
						TransportMetricsAutoConfiguration.class))
		.withBean(PrometheusMeterRegistry.class, () -> new PrometheusMeterRegistry(PrometheusConfig.DEFAULT))
		.withPropertyValues(certificate)
		.withPropertyValues("rpcnet.server.address=127.0.0.1", "rpcnet.server.port=0", "rpcnet.server.ssl.bundle=node");

	@BeforeAll
	static void writeCertificate() {
		certificate = new TestCertificates().write(directory, "node");
	}

	@Test
	void prometheusFindsTheExpiryOfEachCertificateInUse() {
		this.contextRunner.withPropertyValues("rpcnet.server.enabled=true").run((context) -> {
			assertThat(context.getBean(PrometheusMeterRegistry.class).scrape())
				.contains("rpc_certificate_expiry_seconds{bundle=\"node\",chain=\"ssl\"} ");
			Instant expiry = context.getBean(TlsContexts.class).certificates().get(0).notAfter();
			assertThat(gauge(context.getBean(MeterRegistry.class)).value()).isPositive()
				.isLessThanOrEqualTo(expiry.getEpochSecond());
		});
	}

	@Test
	void noBundleInUseMeansNoGauge() {
		this.contextRunner
			.run((context) -> assertThat(context.getBean(MeterRegistry.class).find("rpc.certificate.expiry").gauges())
				.isEmpty());
	}

	@Test
	void applicationStartsWithoutMicrometer() {
		this.contextRunner.withClassLoader(new FilteredClassLoader("io.micrometer.core"))
			.run((context) -> assertThat(context).doesNotHaveBean("rpcCertificateMetrics"));
	}

	@Test
	void gaugeIsNegativeOnceTheCertificateHasExpired() {
		TlsContexts contexts = contexts(new TestCertificates().bundle("node"));
		open(contexts);
		Instant expiry = contexts.certificates().get(0).notAfter();
		MeterRegistry registry = new SimpleMeterRegistry();
		bind(contexts, InstantSource.fixed(expiry.plusMillis(1500)), registry);
		assertThat(gauge(registry).value()).isEqualTo(-1.5);
		assertThat(gauge(registry).getId().getBaseUnit()).isEqualTo("seconds");
	}

	@Test
	void lifetimeIsThatOfTheWholeCertificate() {
		TlsContexts contexts = contexts(new TestCertificates().bundle("node"));
		open(contexts);
		ChainCertificate used = contexts.certificates().get(0);
		MeterRegistry registry = new SimpleMeterRegistry();
		bind(contexts, InstantSource.system(), registry);
		assertThat(registry.get("rpc.certificate.lifetime").tags("bundle", "node", "chain", "ssl").gauge().value())
			.isEqualTo(Duration.between(used.notBefore(), used.notAfter()).toSeconds());
	}

	@Test
	void gaugeComesAndChangesWithTheBundle() {
		DefaultSslBundleRegistry bundles = new DefaultSslBundleRegistry("node", new TestCertificates().bundle("old"));
		TlsContexts contexts = TestTls.contexts(bundles, "node", false);
		MeterRegistry registry = new SimpleMeterRegistry();
		bind(contexts, InstantSource.system(), registry);
		assertThat(registry.getMeters()).isEmpty();
		open(contexts);
		assertThat(contexts.certificates()).extracting(ChainCertificate::subject).containsExactly("CN=old");
		bundles.updateBundle("node", new TestCertificates().bundle("new"));
		open(contexts);
		assertThat(contexts.certificates()).extracting(ChainCertificate::subject).containsExactly("CN=new");
		assertThat(registry.find("rpc.certificate.expiry").gauges()).hasSize(1);
	}

	@Test
	void certificateIsDescribedWithoutItsKey() {
		TlsContexts contexts = contexts(new TestCertificates().bundle("node"));
		open(contexts);
		ChainCertificate node = contexts.certificates().get(0);
		assertThat(node.bundle()).isEqualTo("node");
		assertThat(node.chain()).isEqualTo("ssl");
		assertThat(node.subject()).isEqualTo("CN=node");
		assertThat(node.issuer()).startsWith("CN=Test CA");
		assertThat(node.serialNumber()).matches("[0-9a-f]+");
		assertThat(node.notBefore()).isBefore(Instant.now());
		assertThat(node.alternativeNames()).isEqualTo(List.of("DNS:localhost", "IP:127.0.0.1"));
	}

	@Test
	void bundleWithoutACertificateHasNone() {
		TlsContexts contexts = contexts(new TestCertificates().bundleWithoutCertificate());
		contexts.open("node");
		assertThat(contexts.certificates()).isEmpty();
	}

	@Test
	void chainIsNamedAsInTheStoreWhateverTheKeyManager() throws Exception {
		SslBundle bundle = new TestCertificates().bundle("node");
		KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
		keys.init(bundle.getStores().getKeyStore(), new char[0]);
		SslManagerBundle managers = SslManagerBundle.of(keys, bundle.getManagers().getTrustManagerFactory());
		TlsMaterial material = TlsMaterial.of(SslBundle.of(bundle.getStores(), bundle.getKey(), null, null, managers));
		assertThat(ChainCertificate.of("node", material)).extracting(ChainCertificate::chain).containsExactly("ssl");
	}

	@ParameterizedTest
	@CsvSource({ "ssl, 1", "other, 0" })
	void onlyTheChainThatTheBundleNamesIsInUse(String alias, int chains) {
		SslBundle all = new TestCertificates().bundle("node");
		SslBundle one = SslBundle.of(all.getStores(), SslBundleKey.of(null, alias), null, null, all.getManagers());
		TlsMaterial material = TlsMaterial.of(one);
		assertThat(ChainCertificate.of("node", material)).hasSize(chains);
	}

	private static TlsContexts contexts(SslBundle bundle) {
		return TestTls.contexts(new DefaultSslBundleRegistry("node", bundle), "node", false);
	}

	private static void open(TlsContexts contexts) {
		contexts.get("The RPC listener", "rpcnet.server.ssl", null, ClientAuth.REQUIRE);
	}

	private static void bind(TlsContexts contexts, InstantSource clock, MeterRegistry registry) {
		CertificateMetrics metrics = new CertificateMetrics(clock);
		metrics.bindTo(registry);
		metrics.follow(contexts);
	}

	private static Gauge gauge(MeterRegistry registry) {
		return registry.get("rpc.certificate.expiry").tags("bundle", "node", "chain", "ssl").gauge();
	}

}
