package io.rpcnet.internal.connection;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslProvider;
import io.netty.pkitesting.X509Bundle;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundleKey;
import org.springframework.boot.ssl.SslManagerBundle;
import org.springframework.boot.ssl.SslOptions;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

import io.rpcnet.TestCertificates;
import io.rpcnet.internal.frame.RawPeer;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.tls.ReturningPeer;
import io.rpcnet.internal.tls.RevocableTls;
import io.rpcnet.internal.tls.TestTls;
import io.rpcnet.internal.tls.TlsContext;
import io.rpcnet.tls.LenientHandshakes;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for peers whose certificate is revoked or expires after it was verified: before
 * they resume their TLS session, or during the handshake.
 */
class ResumedSessionTests {

	private static final TestCertificates authority = new TestCertificates();

	private static EventLoops loops;

	private final AtomicInteger checks = new AtomicInteger();

	@TempDir
	private Path folder;

	@BeforeAll
	static void start() {
		loops = new EventLoops("test-client", 1);
	}

	@AfterAll
	static void stop() {
		loops.close();
	}

	@EachTls
	void whenAClientResumesASessionThenItsCertificateIsCheckedAgain(SslProvider provider, String protocol)
			throws Exception {
		X509Bundle certificate = authority.node("client");
		ReturningPeer client = new ReturningPeer(authority.bundle(certificate), protocol);
		RevocableTls tls = tls("server", provider);
		try (TestListener listener = listen(tls.context())) {
			assertThat(ask(client, listener)).isEqualTo("1:hello");
			assertThat(ask(client, listener)).isEqualTo("1:hello");
			assertThat(client.fullHandshakes()).isOne();
			assertThat(this.checks).hasValue(2);
			tls.revoke(certificate.getCertificate());
			assertRefused(client, listener);
			assertRefused(client, listener);
			assertThat(listener.accepted()).isEqualTo(2);
		}
	}

	@EachTls
	void whenAServerResumesASessionThenItsCertificateIsCheckedAgain(SslProvider provider, String protocol)
			throws Exception {
		X509Bundle certificate = authority.node("server");
		ReturningPeer server = new ReturningPeer(authority.bundle(certificate), protocol);
		RevocableTls tls = tls("client", provider);
		try (SSLServerSocket listener = server.listen()) {
			for (int number = 0; number < 2; number++) {
				CompletableFuture<Void> heard = accept(listener);
				connect(tls, listener).block(SOON).dispose();
				heard.join();
			}
			assertThat(server.fullHandshakes()).isOne();
			assertThat(this.checks).hasValue(2);
			tls.revoke(certificate.getCertificate());
			CompletableFuture<Void> heard = accept(listener);
			StepVerifier.create(connect(tls, listener)).expectError().verify(SOON);
			assertThat(heard).failsWithin(SOON);
		}
	}

	@EachTls
	void whenACertificateIsRevokedDuringItsHandshakeThenNothingIsHeardOfIt(SslProvider provider, String protocol)
			throws Exception {
		ReturningPeer client = new ReturningPeer(authority.bundle("client"), protocol);
		RevocableTls tls = tls("server", provider);
		try (TestListener listener = listen(tls.context())) {
			tls.onChecked(tls::revoke);
			assertRefused(client, listener);
			assertThat(listener.accepted()).isZero();
		}
	}

	@EachTls
	void whenAServerIsRevokedDuringTheHandshakeThenItIsNotUsed(SslProvider provider, String protocol) throws Exception {
		ReturningPeer server = new ReturningPeer(authority.bundle("server"), protocol);
		RevocableTls tls = tls("client", provider);
		tls.onChecked(tls::revoke);
		try (SSLServerSocket listener = server.listen()) {
			CompletableFuture<Void> heard = accept(listener);
			StepVerifier.create(connect(tls, listener)).expectError().verify(SOON);
			assertThat(heard).failsWithin(SOON);
		}
	}

	@EachTls
	void whenACertificateHasExpiredSinceTheSessionBeganThenItIsRejected(SslProvider provider, String protocol)
			throws Exception {
		SslBundle server = authority.bundle("server");
		ReturningPeer client = new ReturningPeer(authority.bundle(authority.expired("client")), protocol);
		TlsContext tls = TestTls.of(trusting(server, new LenientHandshakes(server)), ClientAuth.REQUIRE, provider);
		try (TestListener listener = listen(tls)) {
			assertThat(ask(client, listener)).isEqualTo("1:hello");
			assertRefused(client, listener);
			assertThat(client.fullHandshakes()).isOne();
		}
	}

	@EachTls
	void whenAPlainTrustManagerChangesItsMindThenASessionIsOfNoUse(SslProvider provider, String protocol)
			throws Exception {
		ReturningPeer client = new ReturningPeer(authority.bundle("client"), protocol);
		Moody manager = new Moody();
		TlsContext tls = TestTls.of(trusting(authority.bundle("server"), manager), ClientAuth.REQUIRE, provider);
		try (TestListener listener = listen(tls)) {
			assertThat(ask(client, listener)).isEqualTo("1:hello");
			manager.refuses = true;
			assertRefused(client, listener);
			assertThat(listener.accepted()).isOne();
		}
	}

	private static SslBundle trusting(SslBundle bundle, TrustManager manager) {
		return SslBundle.of(bundle.getStores(), SslBundleKey.NONE, SslOptions.NONE, "TLS", SslManagerBundle
			.of(bundle.getManagers().getKeyManagerFactory(), SslManagerBundle.from(manager).getTrustManagerFactory()));
	}

	private RevocableTls tls(String name, SslProvider provider) throws Exception {
		RevocableTls tls = new RevocableTls(authority.bundle(name), provider, this.folder);
		tls.onChecked((certificate) -> this.checks.incrementAndGet());
		return tls;
	}

	// With a long timeout for SETUP, which is not tested here
	private static TestListener listen(TlsContext tls) {
		ListenerLimits limits = TestListener.limits();
		return new TestListener(tls, new ListenerLimits(limits.frames(), limits.maxConnections(),
				limits.handshakeTimeout(), SOON, limits.idleTimeout(), null));
	}

	private static String ask(ReturningPeer client, TestListener listener) throws IOException {
		try (RawPeer peer = new RawPeer(client.connect(listener.port()))) {
			peer.send(RawPeer.join(RawPeer.setup(), RawPeer.request(1, "hello")));
			return peer.readAnswer();
		}
	}

	private static void assertRefused(ReturningPeer client, TestListener listener) {
		assertThatThrownBy(() -> ask(client, listener)).isInstanceOf(IOException.class)
			.isNotInstanceOf(SocketTimeoutException.class);
	}

	// Answers one KEEPALIVE, then waits for the client to close the connection
	private static CompletableFuture<Void> accept(SSLServerSocket listener) {
		return CompletableFuture.runAsync(() -> {
			try (RawPeer peer = new RawPeer(listener.accept())) {
				peer.answerKeepalive();
				peer.isClosedByPeer();
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		});
	}

	private static Mono<ClientConnection> connect(RevocableTls tls, SSLServerSocket listener) {
		return TestConnections.factory(() -> loops, tls::context, "application/cbor", SOON, SOON, 1024 * 1024)
			.connect("localhost:" + listener.getLocalPort(), "application/cbor", "localhost");
	}

	/**
	 * Trusts all peers or none. Does not know for which connection it is called.
	 */
	private static final class Moody implements X509TrustManager {

		private volatile boolean refuses;

		@Override
		public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
			if (this.refuses) {
				throw new CertificateException("not any more");
			}
		}

		@Override
		public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
			checkClientTrusted(chain, type);
		}

		@Override
		public X509Certificate[] getAcceptedIssuers() {
			return new X509Certificate[0];
		}

	}

	/**
	 * Runs a test with each TLS implementation and version.
	 */
	@Retention(RetentionPolicy.RUNTIME)
	@ParameterizedTest
	@CsvSource({ "JDK, TLSv1.2", "JDK, TLSv1.3", "OPENSSL, TLSv1.2", "OPENSSL, TLSv1.3" })
	private @interface EachTls {

	}

}
