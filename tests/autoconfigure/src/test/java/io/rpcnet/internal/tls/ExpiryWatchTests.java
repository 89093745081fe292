package io.rpcnet.internal.tls;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.EventListener;

import io.rpcnet.TestCertificates;
import io.rpcnet.service.RpcServiceAutoConfiguration;
import io.rpcnet.tls.CertificateExpiry;
import io.rpcnet.tls.CertificateProperties;
import io.rpcnet.tls.CertificatesAutoConfiguration;
import io.rpcnet.transport.TransportAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests for {@link ExpiryWatch}.
 */
@ExtendWith(OutputCaptureExtension.class)
class ExpiryWatchTests {

	private static final Instant EXPIRY = Instant.parse("2026-07-01T00:00:00Z");

	private final BlockingQueue<CertificateExpiry> events = new LinkedBlockingQueue<>();

	@TempDir
	private static Path directory;

	private static String[] certificate;

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, TransportAutoConfiguration.class,
				RpcServiceAutoConfiguration.class, CertificatesAutoConfiguration.class))
		.withPropertyValues(certificate)
		.withPropertyValues("rpcnet.server.enabled=true", "rpcnet.server.address=127.0.0.1", "rpcnet.server.port=0",
				"rpcnet.server.ssl.bundle=node");

	private Instant now = EXPIRY.minus(Duration.ofDays(31));

	private final ExpiryWatch watch = new ExpiryWatch(properties(Duration.ofDays(30)), () -> this.now, this.events::add,
			() -> true);

	@BeforeAll
	static void writeCertificate() throws Exception {
		Instant now = Instant.now();
		X509Bundle old = new CertificateBuilder().ecp256()
			.subject("CN=old")
			.notBefore(now.minus(Duration.ofDays(300)))
			.notAfter(now.plus(Duration.ofDays(20)))
			.setIsCertificateAuthority(true)
			.buildSelfSigned();
		certificate = new TestCertificates().write(directory, "node", old);
	}

	@Test
	void certificateIsWarnedOfOnceADayFromTheSetTimeOn(CapturedOutput output) {
		for (int hour = 0; hour < 72; hour++) {
			this.watch.look(List.of(of("node")));
			this.now = this.now.plus(Duration.ofHours(1));
		}
		assertThat(this.events).hasSize(2).containsOnly(new CertificateExpiry("node", "ssl", "CN=a", EXPIRY));
		assertThat(output.toString().split("'CN=a' .* 'ssl' .* 'node'.* " + EXPIRY, -1)).hasSize(3);
	}

	@Test
	void whenCertificateHasExpiredThenThatIsSaidAtOnce(CapturedOutput output) {
		this.now = EXPIRY;
		this.watch.look(List.of(of("node")));
		this.now = EXPIRY.plusSeconds(1);
		this.watch.look(List.of(of("node")));
		this.now = EXPIRY.plus(Duration.ofHours(23));
		this.watch.look(List.of(of("node")));
		assertThat(output.toString().split("it expired at " + EXPIRY, -1)).hasSize(2);
		assertThat(this.events).hasSize(2);
	}

	@Test
	void certificateOfADayIsWarnedOfInItsLastQuarter() {
		ChainCertificate ofADay = of("node", Duration.ofDays(1));
		this.now = EXPIRY.minus(Duration.ofHours(7));
		assertThat(this.watch.expiring(List.of(ofADay))).isEmpty();
		this.now = EXPIRY.minus(Duration.ofHours(6));
		assertThat(this.watch.expiring(List.of(ofADay))).containsExactly(ofADay);
	}

	@Test
	void certificateOfDevelopmentIsNotWarnedOf() {
		this.now = EXPIRY;
		this.watch.look(List.of(of(TlsContexts.DEVELOPMENT_BUNDLE)));
		assertThat(this.events).isEmpty();
	}

	@Test
	void whenAListenerFailsThenTheNextCertificateIsWarnedOf(CapturedOutput output) {
		ExpiryWatch unheard = new ExpiryWatch(properties(Duration.ZERO), () -> EXPIRY, (event) -> {
			throw new IllegalStateException("cannot renew");
		}, () -> true);
		unheard.look(List.of(of("one"), of("two")));
		assertThat(output).contains("SSL bundle 'one'", "cannot renew", "SSL bundle 'two'");
	}

	@Test
	void applicationHearsOfTheCertificateThatItUses() {
		ApplicationListener<PayloadApplicationEvent<CertificateExpiry>> listener = ApplicationListener
			.forPayload(this.events::add);
		this.contextRunner.withInitializer((context) -> context.addApplicationListener(listener))
			.withPropertyValues("rpcnet.certificates.check-interval=50ms")
			.run((context) -> assertThat(this.events.poll(10, TimeUnit.SECONDS)).extracting(CertificateExpiry::bundle)
				.isEqualTo("node"));
	}

	@Test
	void whenStartupIsSlowThenAnAnnotatedListenerGetsTheFirstEvent(CapturedOutput output) {
		this.contextRunner.withBean(Renewal.class, () -> {
			await().until(() -> output.toString().contains("Renew the certificate"));
			return new Renewal(this.events);
		}, (definition) -> definition.setDependsOn("rpcServer"))
			.withPropertyValues("rpcnet.certificates.check-interval=50ms")
			.run((context) -> {
				assertThat(context).hasNotFailed();
				assertThat(this.events.poll(10, TimeUnit.SECONDS)).isNotNull();
			});
	}

	@ParameterizedTest
	@CsvSource({ "warn-before, -1s", "check-interval, 0s" })
	void whenATimeIsWrongThenTheStartNamesIt(String key, String value) {
		this.contextRunner.withPropertyValues("rpcnet.certificates." + key + "=" + value)
			.run((context) -> assertThat(context).hasFailed()
				.getFailure()
				.rootCause()
				.hasMessageContaining("rpcnet.certificates." + key));
	}

	private static ChainCertificate of(String bundle) {
		return of(bundle, Duration.ofDays(365));
	}

	private static ChainCertificate of(String bundle, Duration life) {
		return new ChainCertificate(bundle, "ssl", "CN=a", "CN=b", "1", EXPIRY.minus(life), EXPIRY, List.of(),
				EXPIRY.minus(life));
	}

	private static CertificateProperties properties(Duration warnBefore) {
		return new CertificateProperties(List.of(), warnBefore, Duration.ofHours(1));
	}

	record Renewal(BlockingQueue<CertificateExpiry> events) {

		@EventListener
		void renew(CertificateExpiry event) {
			this.events.add(event);
		}

	}

}
