package io.rpcnet.internal.dev;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAPublicKey;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;

import com.nimbusds.jose.crypto.RSASSAVerifier;
import com.nimbusds.jwt.SignedJWT;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.core.io.ClassPathResource;
import org.springframework.util.FileSystemUtils;

import io.rpcnet.internal.net.HostAndPort;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the directory of development mode is read as earlier versions have left it.
 * Commit 1b97e37 wrote the certificates of the sample. Commit 74626fd7 wrote the token
 * key, the token, and the files of two running nodes. The files must never change. Their
 * private keys were created for this test, and protect nothing.
 */
class StoredDevDirectoryTests {

	/** A time at which the certificates of the sample are valid. */
	private static final Clock CLOCK = Clock.fixed(Instant.parse("2027-06-01T00:00:00Z"), ZoneOffset.UTC);

	private Path directory;

	private DevCertificates certificates;

	@BeforeEach
	void copySample(@TempDir Path home) throws IOException {
		this.directory = home.resolve("dev");
		// Git does not keep the permissions of directories
		PrivateDirectory.open(this.directory.resolve("nodes"));
		FileSystemUtils.copyRecursively(new ClassPathResource("stored/dev").getFilePath(), this.directory);
		this.certificates = new DevCertificates(this.directory, Keytool.ofThisJvm(), CLOCK);
	}

	@Test
	void certificatesAreUsedInsteadOfReplaced() {
		CertificateSet set = this.certificates.get();
		assertThat(describe(set.authority())).isEqualTo("CN=RpcNet development authority c837dfa1cf68fae4");
		assertThat(set.chain()).map(StoredDevDirectoryTests::describe)
			.containsExactly("CN=RpcNet development node d87a240fe528ac1a", describe(set.authority()));
		assertThat(set.isUsable(CLOCK.instant(), DevCertificates.RENEW_BEFORE)).as("the key matches").isTrue();
	}

	private static String describe(X509Certificate certificate) {
		return certificate.getSubjectX500Principal() + " " + certificate.getSerialNumber().toString(16);
	}

	@Test
	void tokenKeyVerifiesTheTokenThatItHasSigned() throws Exception {
		String token = new ClassPathResource("stored/dev-token.txt").getContentAsString(StandardCharsets.US_ASCII);
		RSAPublicKey key = (RSAPublicKey) DevCertificates.issuerKey(this.directory);
		assertThat(SignedJWT.parse(token.strip()).verify(new RSASSAVerifier(key))).isTrue();
	}

	@Test
	void runningNodesAreFoundWithAndWithoutAnRpcAddress() throws IOException {
		try (FileChannel server = open("9684714b-0e39-4701-b138-9ceac40aee78.node");
				FileChannel client = open("9e5e5e0e-8b8a-40b1-8d15-9ba9caa9bf8b.node");
				DevNodes nodes = new DevNodes(this.certificates)) {
			// The byte that a running node locks is part of the format
			server.lock(Long.MAX_VALUE - 1, 1, false);
			client.lock(Long.MAX_VALUE - 1, 1, false);
			assertThat(nodes.meet("bank", new InetSocketAddress(7001), null)).isEmpty();
			assertThat(nodes.meet("shop", new InetSocketAddress(7001), null))
				.containsExactlyInAnyOrder(new HostAndPort("127.0.0.1", 7946), new HostAndPort("127.0.0.1", 7948));
		}
	}

	private FileChannel open(String node) throws IOException {
		return FileChannel.open(this.directory.resolve("nodes").resolve(node), StandardOpenOption.WRITE);
	}

}
