package io.rpcnet.transport;

import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.netty.handler.ssl.SslProvider;
import io.netty.pkitesting.X509Bundle;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.ssl.SslBundle;

import io.rpcnet.TestCertificates;
import io.rpcnet.internal.connection.TestListener;
import io.rpcnet.internal.frame.RawPeer;
import io.rpcnet.internal.tls.ReturningPeer;
import io.rpcnet.internal.tls.RevocableTls;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for {@code RejectedPeerListener}: which peers are reported.
 */
class RejectedPeerListenerTests {

	private static final TestCertificates authority = new TestCertificates();

	private final List<Refused> told = new CopyOnWriteArrayList<>();

	private RevocableTls tls;

	private TestListener listener;

	@TempDir
	private Path folder;

	private void start(SslProvider provider) throws Exception {
		this.tls = new RevocableTls(authority.bundle("server"), provider, this.folder,
				List.of((certificate, address, reason) -> this.told.add(new Refused(certificate, address, reason))));
		this.listener = new TestListener(this.tls.context());
	}

	@AfterEach
	void stop() {
		this.listener.close();
	}

	@EachProvider
	void whenARevokedCertificateIsShownThenItIsToldOnceForItsHost(SslProvider provider) throws Exception {
		start(provider);
		X509Bundle certificate = authority.node("stolen");
		this.tls.revoke(certificate.getCertificate());
		for (int number = 0; number < 3; number++) {
			assertRefused(authority.bundle(certificate));
		}
		assertTold(certificate, "the certificate is revoked");
	}

	@EachProvider
	void whenACertificateIsRevokedThenItsOpenConnectionIsTold(SslProvider provider) throws Exception {
		start(provider);
		X509Bundle certificate = authority.node("stolen");
		try (RawPeer peer = connect(authority.bundle(certificate))) {
			peer.send(RawPeer.join(RawPeer.setup(), RawPeer.request(1, "hello")));
			assertThat(peer.readAnswer()).isEqualTo("1:hello");
			this.tls.revoke(certificate.getCertificate());
			assertTold(certificate, "the certificate is revoked");
		}
	}

	@EachProvider
	void whenAnExpiredCertificateIsShownThenItIsTold(SslProvider provider) throws Exception {
		start(provider);
		X509Bundle certificate = authority.expired("late");
		assertRefused(authority.bundle(certificate));
		assertTold(certificate, "the certificate has expired");
	}

	@EachProvider
	void whenItsAuthorityHasBeenReplacedThenACertificateIsTold(SslProvider provider) throws Exception {
		start(provider);
		TestCertificates successor = authority.impostor();
		this.tls.update(successor.bundle("server"));
		X509Bundle certificate = authority.node("old");
		assertRefused(TestCertificates.bundle(certificate, successor));
		assertTold(certificate, "the certificate is no longer trusted");
	}

	@EachProvider
	void whoWasNeverTrustedIsNotTold(SslProvider provider) throws Exception {
		start(provider);
		TestCertificates impostor = authority.impostor();
		assertRefused(TestCertificates.bundle(impostor.node("forged"), authority));
		assertRefused(TestCertificates.bundle(impostor.expired("forged"), authority));
		assertRefused(authority.bundleWithoutCertificate());
		try (RawPeer scanner = RawPeer.connect(this.listener.port())) {
			scanner.send("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
			assertThat(scanner.isClosedByPeer()).isTrue();
		}
		X509Bundle certificate = authority.expired("late");
		assertRefused(authority.bundle(certificate));
		assertTold(certificate, "the certificate has expired");
	}

	private void assertTold(X509Bundle certificate, String reason) {
		Awaitility.await().atMost(SOON).until(() -> !this.told.isEmpty());
		assertThat(this.told).singleElement().satisfies((refused) -> {
			assertThat(refused.certificate()).isEqualTo(certificate.getCertificate());
			assertThat(((InetSocketAddress) refused.address()).getAddress().isLoopbackAddress()).isTrue();
			assertThat(refused.reason()).isEqualTo(reason);
		});
	}

	private void assertRefused(SslBundle bundle) {
		assertThatThrownBy(() -> {
			try (RawPeer peer = connect(bundle)) {
				peer.readFrame();
			}
		}).isInstanceOf(IOException.class);
	}

	private RawPeer connect(SslBundle bundle) throws Exception {
		return new RawPeer(new ReturningPeer(bundle, "TLSv1.3").connect(this.listener.port()));
	}

	private record Refused(X509Certificate certificate, SocketAddress address, String reason) {

	}

	/**
	 * Runs a test with each TLS implementation.
	 */
	@Retention(RetentionPolicy.RUNTIME)
	@ParameterizedTest
	@EnumSource(value = SslProvider.class, names = { "JDK", "OPENSSL" })
	private @interface EachProvider {

	}

}
