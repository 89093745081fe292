package io.rpcnet.internal.gossip;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

import javax.net.ssl.SSLException;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;

import io.netty.handler.ssl.SslProvider;
import io.netty.pkitesting.X509Bundle;
import io.scalecube.cluster.Member;
import io.scalecube.cluster.transport.api.Message;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.test.StepVerifier;

import io.rpcnet.TestCertificates;
import io.rpcnet.internal.net.HostAndPort;
import io.rpcnet.internal.tls.ReturningPeer;
import io.rpcnet.internal.tls.RevocableTls;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for members that resume a TLS session after their certificate was revoked.
 */
@Tag("slow")
class ResumedGossipTests {

	private static final TestCertificates authority = new TestCertificates();

	private final List<String> heard = new CopyOnWriteArrayList<>();

	private GossipTransport transport;

	@TempDir
	private Path folder;

	private RevocableTls start(SslProvider provider) throws Exception {
		RevocableTls tls = new RevocableTls(authority.bundle("node"), provider, this.folder);
		this.transport = new GossipTransport(tls.context(), null);
		InetSocketAddress bound = this.transport.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
		this.transport.advertise("127.0.0.1:" + bound.getPort());
		this.transport.listen().subscribe((message) -> this.heard.add(message.correlationId()));
		return tls;
	}

	@AfterEach
	void stop() {
		this.transport.close();
	}

	@EachTls
	void whenARevokedMemberResumesASessionThenItsMessagesAreIgnored(SslProvider provider, String protocol)
			throws Exception {
		RevocableTls tls = start(provider);
		X509Bundle certificate = authority.node("member");
		ReturningPeer member = new ReturningPeer(authority.bundle(certificate), protocol);
		say(member, "first");
		say(member, "second");
		Awaitility.await().atMost(SOON).until(() -> this.heard.equals(List.of("first", "second")));
		assertThat(member.fullHandshakes()).isOne();
		tls.revoke(certificate.getCertificate());
		say(member, "third");
		assertThat(this.heard).doesNotContain("third");
	}

	private void say(ReturningPeer member, String text) throws IOException {
		try (SSLSocket socket = member.connect(HostAndPort.parse(this.transport.address()).port())) {
			socket.setSoTimeout((int) SOON.toMillis());
			socket.getOutputStream().write(GossipFrames.frame(message(text)));
			socket.shutdownOutput();
			socket.getInputStream().readAllBytes();
		}
		catch (SSLException | SocketException ex) {
			// A refused peer may see the connection end at any time
		}
	}

	@EachTls
	void whenAMemberIsRevokedThenNothingIsSentToItAnyMore(SslProvider provider, String protocol) throws Exception {
		RevocableTls tls = start(provider);
		X509Bundle certificate = authority.node("member");
		try (SSLServerSocket member = new ReturningPeer(authority.bundle(certificate), protocol).listen()) {
			CompletableFuture<Integer> first = read(member);
			String address = "127.0.0.1:" + member.getLocalPort();
			StepVerifier.create(this.transport.send(address, message("first"))).expectComplete().verify(SOON);
			assertThat(first.join()).isNotNegative();
			tls.revoke(certificate.getCertificate());
			Awaitility.await().atMost(SOON).until(() -> !this.transport.isConnected());
			CompletableFuture<Integer> second = read(member);
			StepVerifier.create(this.transport.send(address, message("second"))).expectError().verify(SOON);
			assertThat(second.handle((read, failure) -> (failure != null) ? -1 : read).join()).isNegative();
		}
	}

	private static CompletableFuture<Integer> read(SSLServerSocket member) {
		return CompletableFuture.supplyAsync(() -> {
			try (SSLSocket socket = (SSLSocket) member.accept()) {
				return socket.getInputStream().read();
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		});
	}

	private Message message(String text) throws IOException {
		Message question = GossipCodec.sync(new Member("id", null, "127.0.0.1:1", "rpcnet"), 0);
		return Message.with(question).correlationId(text).sender("127.0.0.1:1").build();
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
