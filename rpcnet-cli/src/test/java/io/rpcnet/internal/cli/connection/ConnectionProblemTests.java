package io.rpcnet.internal.cli.connection;

import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

import javax.net.ssl.SSLException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.rpcnet.TestCertificates;
import io.rpcnet.Timeouts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

/**
 * Tests that {@link ConnectionProblem} recognizes the failures of the JDK's handshake.
 */
class ConnectionProblemTests {

	private final TestCertificates certificates = new TestCertificates();

	@TempDir
	private Path directory;

	@Test
	void whenCertificateHasAnotherNameThenReportsTheHostName() throws IOException {
		assertThat(failure(tlsServer(this.certificates))).contains("127.0.0.1",
				"does not match the host name: it is for other.example.com.", "--verify-host-names=false");
	}

	@Test
	void whenCertificateIsFromAnotherCaThenReportsTheCa() throws IOException {
		assertThat(failure(tlsServer(new TestCertificates()))).contains("from a CA that is not trusted");
	}

	@Test
	void whenServerRespondsInPlainTextThenReportsMissingTls() throws IOException {
		assertThat(failure(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()))).contains("does not use TLS");
	}

	@Test
	void certificateIsBlamedOnlyIfTheNodeRejectsIt() {
		Function<IOException, String> text = (reason) -> ConnectionProblem
			.explain(new Address("127.0.0.1", 1), reason, new Tls(null, null, (address) -> true))
			.text();
		assertThat(List.of(new EOFException(), new SSLException("Remote host terminated the handshake"))).map(text)
			.allSatisfy((message) -> assertThat(message).contains("timed out", "such as a revoked certificate")
				.doesNotContain("--certificate"));
		assertThat(text.apply(new SSLException(new SocketTimeoutException()))).contains("timed out")
			.doesNotContain("certificate");
		assertThat(text.apply(new SSLException("Received fatal alert: bad_certificate"))).contains("--certificate");
	}

	private static ServerSocket tlsServer(TestCertificates issuer) throws IOException {
		return issuer.bundle(issuer.named("other.example.com"))
			.createSslContext()
			.getServerSocketFactory()
			.createServerSocket(0, 1, InetAddress.getLoopbackAddress());
	}

	private String failure(ServerSocket server) throws IOException {
		try (server) {
			new Thread(() -> respond(server)).start();
			Path ca = Files.writeString(this.directory.resolve("ca.pem"), this.certificates.authorityPem());
			Tls tls = new Tls(new KeyFile(ca, null), null, (any) -> true);
			Address address = new Address(server.getInetAddress().getHostAddress(), server.getLocalPort());
			return catchThrowableOfType(CallFailedException.class,
					() -> Connection.open(address, tls, null, Timeouts.SOON, Trace.OFF).close())
				.text();
		}
	}

	private static void respond(ServerSocket server) {
		try (Socket socket = server.accept()) {
			socket.getOutputStream().write("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
			socket.getInputStream().transferTo(OutputStream.nullOutputStream());
		}
		catch (IOException ex) {
			// The client has rejected the handshake
		}
	}

}
