package io.rpcnet.internal.tls;

import java.math.BigInteger;
import java.net.SocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import javax.net.ssl.SSLSocket;

import io.netty.pkitesting.X509Bundle;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundleRegistry;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.ssl.SslStoreBundle;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;

import io.rpcnet.NodesExtension;
import io.rpcnet.TestCertificates;
import io.rpcnet.internal.frame.RawPeer;
import io.rpcnet.tls.RpcCertificates;
import io.rpcnet.tls.RpcCertificates.Result;
import io.rpcnet.tls.RpcCertificates.Update;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests for {@link RpcCertificates} in an application that listens for RPC and gossip.
 */
class BundleUpdatesTests {

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withTls()
		.properties("rpcnet.server.ssl.bundle=node", "rpcnet.server.enabled=true");

	private final TestCertificates authority = new TestCertificates();

	private final Path files = this.nodes.newDirectory();

	private ConfigurableApplicationContext application;

	@BeforeEach
	void start() {
		start("rpcnet.server.enabled=true");
	}

	private void start(String setting) {
		start(WebApplicationType.NONE, setting);
	}

	private void start(WebApplicationType type, String... settings) {
		this.application = this.nodes.start(Application.class,
				(builder) -> builder.web(type)
					.properties(settings)
					.properties(this.authority.write(this.files, "node")));
	}

	@Test
	void whenReloadedThenBothPortsShowTheNewCertificateAndOpenConnectionsLiveOn() throws Exception {
		try (SSLSocket open = connect("server")) {
			BigInteger before = serial(open);
			Instant start = Instant.now();
			this.authority.write(this.files, "node");
			assertThat(reload()).extracting(Update::result).containsExactly(Result.TAKEN);
			assertThat(serial("server")).isNotEqualTo(before).isEqualTo(serial("cluster"));
			assertThat(open.getInputStream().available()).isZero();
			assertThat(this.application.getBean(TlsContexts.class).certificates()).singleElement()
				.satisfies((certificate) -> {
					assertThat(certificate.serialNumber()).isEqualTo(serial("server").toString(16));
					assertThat(certificate.since()).isAfter(start);
				});
		}
	}

	@Test
	@Tag("slow")
	void whenTheFilesAreTheSameThenNothingChanges() {
		assertThat(reload()).extracting(Update::result).containsExactly(Result.UNCHANGED);
	}

	@Test
	@Tag("slow")
	void whenTheKeyIsNotThatOfTheCertificateThenTheOldOneServesOn() throws Exception {
		BigInteger before = serial("server");
		Files.writeString(this.files.resolve("key.pem"), this.authority.node("other").getPrivateKeyPEM());
		Update update = reload().get(0);
		assertThat(update.result()).isEqualTo(Result.REFUSED);
		assertThat(update.problem()).contains("'node'", "key");
		assertThat(serial("server")).isEqualTo(before);
		assertThat(health()).contains("refusedCertificates");
		this.authority.write(this.files, "node");
		assertThat(reload()).extracting(Update::result).containsExactly(Result.TAKEN);
		assertThat(health()).doesNotContain("refusedCertificates");
	}

	@Test
	@Tag("slow")
	void whenTheApplicationUpdatesABundleThenItsOtherUsersGetWhatRpcRejects() throws Exception {
		BigInteger before = serial("server");
		SslBundle unusable = SslBundle.of(SslStoreBundle.NONE);
		SslBundles bundles = this.application.getBean(SslBundles.class);
		((SslBundleRegistry) bundles).updateBundle("node", unusable);
		assertThat(bundles.getBundle("node")).isSameAs(unusable);
		assertThat(serial("server")).isEqualTo(before);
		reload();
		assertThat(bundles.getBundle("node")).isNotSameAs(unusable);
	}

	private String health() {
		return this.application.getBean("rpcnetHealthIndicator", HealthIndicator.class)
			.health()
			.getDetails()
			.toString();
	}

	@Test
	@Tag("slow")
	void whenTheAuthorityIsReplacedThenItsOldCertificatesAreRejected() throws Exception {
		TestCertificates successor = new TestCertificates();
		try (SSLSocket open = connect("cluster")) {
			successor.write(this.files, "node");
			assertThat(reload()).extracting(Update::result).containsExactly(Result.TAKEN);
			open.setSoTimeout(10_000);
			assertThat(open.getInputStream().read()).isNegative();
		}
		assertThatException().isThrownBy(() -> connect("server"));
		assertThat(serial(connect("server", successor))).isNotNull();
	}

	@Test
	@Tag("slow")
	void whenItsAuthorityIsReplacedThenAClientAtRestLosesItsConnectionSoon() throws Exception {
		try (SSLSocket socket = connect("server"); RawPeer client = new RawPeer(socket)) {
			// An idle connection ends sooner than one with calls
			socket.setSoTimeout(15_000);
			client.send(RawPeer.setup());
			new TestCertificates().write(this.files, "node");
			reload();
			assertThat(client.isClosedByPeer()).isTrue();
		}
	}

	@Test
	@Tag("slow")
	void whenOnlyTrustIsAddedThenTheCertificateServesSinceTheStart() throws Exception {
		ChainCertificate before = certificate();
		Files.writeString(this.files.resolve("ca.pem"), "\n" + new TestCertificates().authorityPem(),
				StandardOpenOption.APPEND);
		assertThat(reload()).extracting(Update::result).containsExactly(Result.TAKEN);
		assertThat(certificate()).isEqualTo(before);
	}

	@Test
	@Tag("slow")
	void whenAnAuthorityWouldBeDroppedThenTheOldOnesStay() throws Exception {
		Files.writeString(this.files.resolve("ca.pem"),
				new TestCertificates().authorityPem().strip() + this.authority.authorityPem());
		Update update = reload().get(0);
		assertThat(update.result()).isEqualTo(Result.REFUSED);
		assertThat(update.problem()).contains("ca.pem", "begins 2 certificates");
		assertThat(serial("cluster")).isNotNull();
	}

	private ChainCertificate certificate() {
		return this.application.getBean(TlsContexts.class).certificates().get(0);
	}

	@Test
	@Tag("slow")
	void whenBootWatchesTheFilesThenTheWebServerOfTheApplicationTakesThemToo() throws Exception {
		this.application.close();
		start(WebApplicationType.SERVLET, "spring.ssl.bundle.pem.node.reload-on-update=true",
				"spring.ssl.bundle.watch.file.quiet-period=100ms", "server.port=0", "server.ssl.bundle=node");
		int web = this.application.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
		BigInteger before = serial("server");
		this.authority.write(this.files, "node");
		Awaitility.await().until(() -> !serial("server").equals(before));
		Awaitility.await().until(() -> serial(web).equals(serial("server")));
	}

	@Test
	@Tag("slow")
	void whenACertificateIsRevokedThenItsConnectionEndsAndNoOtherIsOpened() throws Exception {
		this.application.close();
		Path revoked = Files.writeString(this.files.resolve("revoked"), "# stolen\r\n");
		start("rpcnet.certificates.revoked=" + revoked.toUri());
		SslBundle stolen = this.authority.bundle("stolen");
		// Only with TLS 1.2 does the client know at this point that
		// its certificate is accepted
		try (SSLSocket open = connect(port("cluster"), stolen, "TLSv1.2")) {
			X509Certificate certificate = (X509Certificate) open.getSession().getLocalCertificates()[0];
			Files.writeString(revoked, "serial=" + certificate.getSerialNumber().toString(16).toUpperCase() + "\r\n");
			open.setSoTimeout(10_000);
			assertThat(open.getInputStream().read()).isNegative();
		}
		assertThatException().isThrownBy(() -> connect("cluster", stolen).getInputStream().read());
		assertThat(serial("cluster")).isNotNull();
	}

	@Test
	@Tag("slow")
	void whenARevokedCertificateIsRejectedThenBeansAreMadeToHearOfIt() throws Exception {
		this.application.close();
		X509Bundle stolen = this.authority.node("stolen");
		start("rpcnet.certificates.revoked=" + stolen.getCertificate().getSerialNumber().toString(16));
		assertThat(serial("server")).isNotNull();
		assertThat(this.application.getBeanFactory().containsSingleton("refusals")).isFalse();
		assertThatException()
			.isThrownBy(() -> connect("server", this.authority.bundle(stolen)).getInputStream().read());
		Awaitility.await().until(() -> this.application.getBeanFactory().containsSingleton("refusals"));
		Awaitility.await()
			.until(() -> this.application.getBean(Refusals.class).told.contains("the certificate is revoked"));
	}

	private List<Update> reload() {
		return this.application.getBean(RpcCertificates.class).reload();
	}

	private BigInteger serial(String listener) throws Exception {
		try (SSLSocket socket = connect(listener)) {
			return serial(socket);
		}
	}

	private BigInteger serial(int port) throws Exception {
		try (SSLSocket socket = connect(port, this.authority.bundle("client"))) {
			return serial(socket);
		}
	}

	private static BigInteger serial(SSLSocket socket) throws Exception {
		return ((X509Certificate) socket.getSession().getPeerCertificates()[0]).getSerialNumber();
	}

	private SSLSocket connect(String listener) throws Exception {
		return connect(listener, this.authority);
	}

	private SSLSocket connect(String listener, TestCertificates issuer) throws Exception {
		return connect(listener, issuer.bundle("client"));
	}

	private SSLSocket connect(String listener, SslBundle client) throws Exception {
		return connect(port(listener), client);
	}

	private int port(String listener) {
		return this.application.getEnvironment()
			.getRequiredProperty("local.rpcnet." + listener + ".port", Integer.class);
	}

	private static SSLSocket connect(int port, SslBundle client, String... protocols) throws Exception {
		SSLSocket socket = (SSLSocket) client.createSslContext().getSocketFactory().createSocket("127.0.0.1", port);
		if (protocols.length > 0) {
			socket.setEnabledProtocols(protocols);
		}
		socket.startHandshake();
		return socket;
	}

	@EnableAutoConfiguration
	static class Application {

		@Bean
		@Lazy
		Refusals refusals() {
			return new Refusals();
		}

	}

	static final class Refusals implements RejectedPeerListener {

		private final List<String> told = new CopyOnWriteArrayList<>();

		@Override
		public void rejected(X509Certificate certificate, SocketAddress address, String reason) {
			this.told.add(reason);
		}

	}

}
