package io.rpcnet.internal.tls;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

import io.netty.handler.ssl.ClientAuth;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.pem.PemSslStore;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.rpcnet.TestCertificates;
import io.rpcnet.transport.TransportAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the messages about SSL bundles that cannot be used.
 */
@ExtendWith(OutputCaptureExtension.class)
class UnusableBundleTests {

	private static final String PASSWORD = "secret";

	private static final TestCertificates authority = new TestCertificates();

	private static final X509Bundle node = authority.node("node");

	@TempDir
	private Path folder;

	private Path certificate;

	private Path key;

	private Path trusted;

	@BeforeEach
	void writeWhatWorks() throws IOException {
		this.certificate = write("cert.pem", node.getCertificatePathPEM());
		this.key = write("key.pem", node.getPrivateKeyPEM());
		this.trusted = write("ca.pem", authority.authorityPem());
	}

	@Test
	void whatWorksIsSilent(CapturedOutput output) {
		assertThat(failure(ClientAuth.REQUIRE, pem())).isNull();
		assertThat(output).doesNotContain("'CN=node'");
	}

	@ParameterizedTest
	@ValueSource(strings = { "\r\n", " \n" })
	void endsOfLinesAndTextBesideThePartsDoNotMatter(String end) throws IOException {
		write("cert.pem", "\uFEFFsubject=CN = node\n" + node.getCertificatePathPEM().replace("\n", end));
		write("key.pem", "Bag Attributes\n" + node.getPrivateKeyPEM().replace("\n", end));
		assertThat(failure(ClientAuth.REQUIRE, pem())).isNull();
	}

	@Test
	void certificateThatWouldBeDropped() throws IOException {
		String one = authority.authorityPem();
		String other = new TestCertificates().authorityPem();
		for (String pem : List.of(one.strip() + other, one + other.substring(0, 200),
				other.substring(0, 200) + "\n" + one, one + other.substring(0, 14),
				one + other.replaceAll("(?s).", "$0\0"))) {
			write("ca.pem", pem);
			assertThat(failure(null, pem())).hasMessageContainingAll(this.trusted.toString(),
					"begins 2 certificates, but only 1");
		}
		write("ca.pem", one);
		write("cert.pem", node.getCertificatePEM().strip() + one);
		assertThat(failure(null, pem())).hasMessageContainingAll(this.certificate.toString(), "begins 2 certificates");
	}

	@Test
	void commentsOtherSectionsAndOtherBundlesAreNoDroppedCertificates() throws IOException {
		String one = authority.authorityPem();
		write("ca.pem", one + one.replaceAll("(?m)^", "# ") + node.getPrivateKeyPEM() + one.strip());
		List<String> settings = new ArrayList<>(List.of(pem()));
		settings.add("pem.web.truststore.certificate=" + write("web.pem", one.strip() + one));
		assertThat(failure(ClientAuth.REQUIRE, settings.toArray(String[]::new))).isNull();
	}

	@Test
	void keyOfAnotherCertificate() throws IOException {
		write("key.pem", authority.node("other").getPrivateKeyPEM());
		assertThat(failure(null, pem())).hasMessageContainingAll("'node'", "'rpcnet.server.ssl.bundle'", "private key",
				"'CN=node'", this.certificate.toString(), this.key.toString());
	}

	@Test
	void keysOfTheKindEd25519AreToldApart() throws IOException {
		X509Bundle pair = authority.ed25519("node");
		write("cert.pem", pair.getCertificatePathPEM());
		write("key.pem", pair.getPrivateKeyPEM());
		assertThat(failure(ClientAuth.REQUIRE, pem())).isNull();
		write("key.pem", authority.ed25519("other").getPrivateKeyPEM());
		assertThat(failure(null, pem())).hasMessageContaining("private key");
	}

	@Test
	void whoListensNeedsAKeyAndWhoConnectsIsWarned(CapturedOutput output) {
		String[] settings = { "pem.node.keystore.certificate=" + this.certificate,
				"pem.node.truststore.certificate=" + this.trusted };
		assertThat(failure(ClientAuth.NONE, settings)).hasMessageContainingAll("private key",
				this.certificate.toString());
		assertThat(failure(null, settings)).isNull();
		assertThat(output).containsOnlyOnce(this.certificate.toString());
	}

	@Test
	void whoAsksForCertificatesNeedsToKnowWhomToTrust() {
		String[] settings = { "pem.node.keystore.certificate=" + this.certificate,
				"pem.node.keystore.private-key=" + this.key };
		for (ClientAuth clientAuth : List.of(ClientAuth.OPTIONAL, ClientAuth.REQUIRE)) {
			assertThat(failure(clientAuth, settings)).hasMessageContaining("no trust store");
		}
		assertThat(failure(ClientAuth.NONE, settings)).isNull();
		assertThat(failure(null, settings)).isNull();
	}

	@Test
	void trustStoreWithoutATrustedCertificate() throws Exception {
		Path store = store("trust.p12", "PKCS12", false);
		assertThat(failure(null, "jks.node.truststore.location=" + store, "jks.node.truststore.password=" + PASSWORD))
			.hasMessageContainingAll("trust store", store.toString());
	}

	@ParameterizedTest
	@ValueSource(strings = { "PKCS12", "JKS" })
	void wrongPasswordOfAStore(String type) throws Exception {
		Path store = store("node.store", type, true);
		assertThat(failure(null, "jks.node.keystore.location=" + store, "jks.node.keystore.password=wrong"))
			.hasMessageContainingAll("'spring.ssl.bundle.jks.node.keystore.password'", store.toString())
			.hasMessageNotContaining("not set");
		assertThat(failure(null, "jks.node.keystore.location=" + store, "jks.node.keystore.password=" + PASSWORD,
				"jks.node.key.password=wrong"))
			.hasMessageContainingAll("'spring.ssl.bundle.jks.node.key.password'", "private key 'node'",
					store.toString());
	}

	@Test
	void storeWhosePasswordIsNotSet() throws Exception {
		Path store = store("node.p12", "PKCS12", true);
		assertThat(failure(ClientAuth.NONE, "jks.node.keystore.location=" + store))
			.hasMessageContainingAll("'spring.ssl.bundle.jks.node.keystore.password'", "not set", store.toString());
	}

	@Test
	void chainInAnotherOrder() throws IOException {
		write("cert.pem", authority.authorityPem() + node.getCertificatePEM());
		assertThat(failure(null, pem())).hasMessageMatching(".*cert.pem.*'CN=Test CA \\d+', 'CN=node'.*");
	}

	@ParameterizedTest
	@ValueSource(strings = { "ciphers=TLS_NONE", "enabled-protocols=TLSv9" })
	void unknownOption(String option) {
		String[] withOption = Arrays.copyOf(pem(), 4);
		withOption[3] = "pem.node.options." + option;
		assertThat(failure(ClientAuth.REQUIRE, withOption)).hasMessageContaining(option.split("=")[1])
			.extracting((failure) -> failure.analysis().getAction())
			.asString()
			.contains("'options.ciphers'", "'options.enabled-protocols'");
	}

	@Test
	void fileThatIsNotThere() throws IOException {
		Files.delete(this.key);
		assertThat(failure(null, pem())).hasMessageContainingAll("'spring.ssl.bundle.pem.node.keystore.private-key'",
				"cannot be read", this.key.toString());
	}

	@Test
	void keyThatStandsInTheSettingStaysOutOfMessages() {
		String pem = node.getPrivateKeyPEM().replace("PRIVATE KEY", "ENCRYPTED PRIVATE KEY");
		String encoded = Base64.getEncoder().encodeToString(node.getKeyPair().getPrivate().getEncoded());
		for (String written : List.of(pem, "base64:" + encoded, encoded, pem.substring(0, pem.length() / 2))) {
			FailureAnalyzedException failure = failure(null, "pem.node.keystore.certificate=" + this.certificate,
					"pem.node.keystore.private-key=" + written);
			assertThat(failure).hasMessageContaining("'spring.ssl.bundle.pem.node.keystore.private-key'");
			assertThat(failure.getMessage() + failure.analysis().getAction()).doesNotContain(encoded.substring(0, 32));
		}
	}

	@Test
	void keyInPlaceOfACertificate() throws IOException {
		write("cert.pem", node.getPrivateKeyPEM());
		assertThat(failure(null, pem())).hasMessageContainingAll("'spring.ssl.bundle.pem.node.keystore.certificate'",
				"'-----BEGIN CERTIFICATE-----'", this.certificate.toString());
	}

	@Test
	void otherFileInPlaceOfAStore() throws Exception {
		Path der = Files.write(this.folder.resolve("ca.cer"), node.getCertificate().getEncoded());
		for (Path file : List.of(this.trusted, der, write("empty", ""))) {
			FailureAnalyzedException failure = failure(null, "jks.node.truststore.location=" + file);
			assertThat(failure).hasMessageContainingAll("'spring.ssl.bundle.jks.node.truststore.location'",
					"not a valid key store", file.toString());
			assertThat(failure.analysis().getAction()).contains("'spring.ssl.bundle.pem.node.truststore' if it is PEM");
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "UTF-16", "DER", "PKCS7", "PKCS12", "JKS" })
	void certificateThatIsNotPem(String format) throws Exception {
		Files.write(this.certificate, switch (format) {
			case "UTF-16" -> node.getCertificatePEM().getBytes(StandardCharsets.UTF_16);
			case "DER" -> node.getCertificate().getEncoded();
			case "PKCS7" -> CertificateFactory.getInstance("X.509")
				.generateCertPath(node.getCertificatePathList())
				.getEncoded(format);
			default -> Files.readAllBytes(store("node.store", format, true));
		});
		assertNotPem(this.certificate);
	}

	@Test
	void keyThatIsNotPem() throws IOException {
		Files.write(this.key, node.getKeyPair().getPrivate().getEncoded());
		assertNotPem(this.key);
	}

	private void assertNotPem(Path file) {
		FailureAnalyzedException failure = failure(null, pem());
		assertThat(failure).hasMessageContaining(file + ", which is not PEM text in UTF-8");
		assertThat(failure.analysis().getAction()).contains("Save UTF-16 as UTF-8", "convert DER, PKCS #7, PKCS #12");
	}

	@Test
	void encryptedKey() throws IOException {
		write("key.pem", node.getPrivateKeyPEM().replace("PRIVATE KEY", "ENCRYPTED PRIVATE KEY"));
		assertThat(failure(null, pem())).hasMessageContainingAll(
				"'spring.ssl.bundle.pem.node.keystore.private-key-password'", "not set", this.key.toString());
		String[] withPassword = Arrays.copyOf(pem(), 4);
		withPassword[3] = "pem.node.keystore.private-key-password=wrong";
		assertThat(failure(null, withPassword))
			.hasMessageContainingAll("'spring.ssl.bundle.pem.node.keystore.private-key-password'", this.key.toString())
			.hasMessageNotContaining("not set");
	}

	@Test
	void certificateOfServersAloneIsAWarningForMembers(CapturedOutput output) throws Exception {
		X509Bundle server = new CertificateBuilder().ecp256()
			.subject("CN=server")
			.addExtendedKeyUsageServerAuth()
			.setIsCertificateAuthority(true)
			.buildSelfSigned();
		for (X509Bundle own : List.of(node, server)) {
			SslBundle bundle = SslBundle
				.of(new PemSslStoreBundle(PemSslStore.of(own.getCertificatePathList(), own.getKeyPair().getPrivate()),
						PemSslStore.of(List.of(own.getCertificate()), null)));
			TestTls.contexts(new DefaultSslBundleRegistry("own", bundle), "own", false)
				.getForMember("The member", "rpcnet.cluster.ssl", null, List.of());
		}
		assertThat(output).containsOnlyOnce("'CN=server'").doesNotContain("'CN=node'");
	}

	@Test
	void datesAreAWarning(CapturedOutput output) throws Exception {
		Instant now = Instant.now();
		X509Bundle expired = new CertificateBuilder().ecp256()
			.subject("CN=old")
			.setIsCertificateAuthority(true)
			.notBefore(now.minus(Duration.ofDays(2)))
			.notAfter(now.minus(Duration.ofDays(1)))
			.buildSelfSigned();
		write("cert.pem", expired.getCertificatePEM());
		write("key.pem", expired.getPrivateKeyPEM());
		assertThat(failure(ClientAuth.REQUIRE, pem())).isNull();
		assertThat(output).containsOnlyOnce("'CN=old'")
			.containsOnlyOnce("expired at " + expired.getCertificate().getNotAfter().toInstant());
	}

	private String[] pem() {
		return pem(this.certificate, this.key);
	}

	private String[] pem(Path certificate, Path key) {
		return new String[] { "pem.node.keystore.certificate=" + certificate, "pem.node.keystore.private-key=" + key,
				"pem.node.truststore.certificate=" + this.trusted };
	}

	private Path write(String name, String content) throws IOException {
		return Files.writeString(this.folder.resolve(name), content);
	}

	private Path store(String name, String type, boolean own) throws Exception {
		KeyStore store = KeyStore.getInstance(type);
		store.load(null, null);
		if (own) {
			store.setKeyEntry("node", node.getKeyPair().getPrivate(), PASSWORD.toCharArray(),
					node.getCertificatePath());
		}
		Path file = this.folder.resolve(name);
		try (OutputStream out = Files.newOutputStream(file)) {
			store.store(out, PASSWORD.toCharArray());
		}
		return file;
	}

	private static @Nullable FailureAnalyzedException failure(@Nullable ClientAuth clientAuth, String... settings) {
		AtomicReference<FailureAnalyzedException> failure = new AtomicReference<>();
		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, TransportAutoConfiguration.class))
			.withPropertyValues("rpcnet.server.ssl.bundle=node")
			.withPropertyValues(
					Arrays.stream(settings).map((setting) -> "spring.ssl.bundle." + setting).toArray(String[]::new))
			.run((context) -> {
				try {
					open(context.getBean(TlsContexts.class), clientAuth);
				}
				catch (FailureAnalyzedException ex) {
					failure.set(ex);
				}
			});
		return failure.get();
	}

	private static void open(TlsContexts contexts, @Nullable ClientAuth clientAuth) {
		if (clientAuth != null) {
			contexts.get("The listener", "rpcnet.server.ssl", null, clientAuth);
		}
		else {
			contexts.getForClient("The client", "rpcnet.client.ssl", null, List.of());
		}
	}

}
