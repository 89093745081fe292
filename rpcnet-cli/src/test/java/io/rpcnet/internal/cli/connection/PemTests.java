package io.rpcnet.internal.cli.connection;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.AlgorithmParameters;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.RSAPrivateKey;
import java.util.Base64;
import java.util.List;

import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.security.auth.x500.X500Principal;

import io.netty.pkitesting.X509Bundle;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.rpcnet.TestCertificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link Pem} and {@link KeyStoreFile}.
 */
class PemTests {

	private static final String PASSWORD = "secret";

	private final X509Bundle node = new TestCertificates().node("node");

	private final PrivateKey key = this.node.getKeyPair().getPrivate();

	@TempDir
	private Path directory;

	@ParameterizedTest
	@ValueSource(strings = { "UTF-8", "UTF-16" })
	void readsChainAndKeyOfOneFile(Charset charset) throws IOException {
		String pem = "comment\n" + this.node.getCertificatePathPEM() + this.node.getPrivateKeyPEM();
		ClientCertificate read = ClientCertificate.read(file(pem.getBytes(charset), null), null, null);
		assertThat(read.chain()).startsWith(this.node.getCertificate());
		assertThat(read.key()).isEqualTo(this.key);
	}

	@ParameterizedTest
	@CsvSource({ "RSA, 1024", "EC, 256", "EC, 521" })
	void readsTraditionalKeys(String algorithm, int size) throws Exception {
		KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
		generator.initialize(size);
		KeyPair pair = generator.generateKeyPair();
		PrivateKeyInfo info = PrivateKeyInfo.getInstance(pair.getPrivate().getEncoded());
		// Unlike PKCS #8, SEC 1 names the curve inside the key
		byte[] traditional = (pair.getPrivate() instanceof ECPrivateKey ec)
				? new org.bouncycastle.asn1.sec.ECPrivateKey(size, ec.getS(),
						info.getPrivateKeyAlgorithm().getParameters())
					.getEncoded()
				: info.getPrivateKey().getOctets();
		PrivateKey read = pem(algorithm + " PRIVATE KEY", traditional, null).key(pair.getPublic());
		assertThat(secret(read)).isEqualTo(secret(pair.getPrivate()));
	}

	private static BigInteger secret(PrivateKey key) {
		return (key instanceof ECPrivateKey ec) ? ec.getS() : ((RSAPrivateKey) key).getPrivateExponent();
	}

	@Test
	void rejectsAKeyOfAnotherAlgorithmThanTheCertificate() throws Exception {
		byte[] other = KeyPairGenerator.getInstance("Ed25519").generateKeyPair().getPrivate().getEncoded();
		assertFails(() -> pem("PRIVATE KEY", other, null).key(this.node.getKeyPair().getPublic()), "does not belong");
	}

	@Test
	void namesTheFileOfATruncatedCertificate() {
		byte[] truncated = this.node.getCertificatePEM().substring(0, 200).getBytes();
		assertFails(() -> ClientCertificate.read(file(truncated, null), null, null),
				"file contains no certificate in PEM format, or a truncated");
	}

	@Test
	void namesTheFileOfACertificateThatWouldBeDropped() throws IOException {
		String one = this.node.getCertificatePEM();
		for (String pem : List.of(one.strip() + one, one + one.substring(0, 200), one + one.substring(0, 14))) {
			assertFails(new Pem(file(pem.getBytes(), null))::certificates, "file begins 2 certificates, but only 1");
		}
		assertThat(new Pem(file((one + one.replaceAll("(?m)^", "# ") + one).getBytes(), null)).certificates())
			.hasSize(2);
	}

	@Test
	void readsEncryptedKeyOnlyWithItsPassword() throws Exception {
		byte[] encrypted = encrypt(this.key);
		PublicKey owner = this.node.getKeyPair().getPublic();
		assertThat(pem("ENCRYPTED PRIVATE KEY", encrypted, PASSWORD).key(owner)).isEqualTo(this.key);
		assertFails(() -> pem("ENCRYPTED PRIVATE KEY", encrypted, null).key(owner), "with --key-password");
		assertFails(() -> pem("ENCRYPTED PRIVATE KEY", encrypted, "wrong").key(owner), "the password is wrong");
	}

	@Test
	void conversionOfAnUnreadableKeyAlsoNamesItsCurve() {
		assertFails(() -> pem("EC PRIVATE KEY", new byte[8], null).key(this.node.getKeyPair().getPublic()),
				"-ec_param_enc named_curve -out key.pem");
	}

	private static byte[] encrypt(PrivateKey key) throws Exception {
		String algorithm = "PBEWithHmacSHA256AndAES_256";
		Cipher cipher = Cipher.getInstance(algorithm);
		cipher.init(Cipher.ENCRYPT_MODE,
				SecretKeyFactory.getInstance(algorithm).generateSecret(new PBEKeySpec(PASSWORD.toCharArray())));
		AlgorithmParameters parameters = AlgorithmParameters.getInstance("PBES2");
		parameters.init(cipher.getParameters().getEncoded());
		return new EncryptedPrivateKeyInfo(parameters, cipher.doFinal(key.getEncoded())).getEncoded();
	}

	@ParameterizedTest
	@ValueSource(strings = { "PKCS12", "JKS" })
	void readsKeyStores(String type) throws Exception {
		KeyStore store = KeyStore.getInstance(type);
		store.load(null, null);
		store.setKeyEntry("ada", this.key, PASSWORD.toCharArray(), this.node.getCertificatePath());
		store.setKeyEntry("bob", this.key, PASSWORD.toCharArray(), this.node.getCertificatePath());
		ByteArrayOutputStream content = new ByteArrayOutputStream();
		store.store(content, PASSWORD.toCharArray());
		KeyFile file = file(content.toByteArray(), PASSWORD);
		assertThat(ClientCertificate.read(file, null, "bob").key()).isEqualTo(this.key);
		assertThat(new KeyStoreFile(file, "--ca-password").trusted()).contains(this.node.getCertificate());
		assertFails(() -> ClientCertificate.read(file, null, null), "[ada, bob]. Choose one with --key-alias");
		assertFails(() -> ClientCertificate.read(new KeyFile(file.path(), "wrong"), null, "bob"), "another password");
	}

	@Test
	void namesAnIssuerThatTheNodeDoesNotTrust() throws IOException {
		byte[] pem = (this.node.getCertificatePathPEM() + this.node.getPrivateKeyPEM()).getBytes();
		ClientCertificate certificate = ClientCertificate.read(file(pem, null), null, null);
		assertThat(certificate.diagnose(List.of(new X500Principal("CN=other")))).hasMessageContaining("does not trust");
		assertThat(certificate.diagnose(List.of(this.node.getCertificate().getIssuerX500Principal()))).isNull();
	}

	@Test
	void saysHowToConvertOtherFormats() {
		assertFails(() -> pem("OPENSSH PRIVATE KEY", new byte[3], null).key(this.node.getKeyPair().getPublic()),
				"openssl pkey -in");
		assertFails(() -> ClientCertificate.read(file(this.node.getCertificate().getEncoded(), null), null, null),
				"openssl x509 -inform der");
	}

	private static void assertFails(ThrowingCallable reading, String text) {
		assertThatExceptionOfType(CallFailedException.class).isThrownBy(reading)
			.satisfies((ex) -> assertThat(ex.text()).contains(text));
	}

	private Pem pem(String label, byte[] content, @Nullable String password) throws IOException {
		String text = "-----BEGIN %s-----\n%s\n-----END %1$s-----\n".formatted(label,
				Base64.getMimeEncoder().encodeToString(content));
		return new Pem(file(text.getBytes(), password));
	}

	private KeyFile file(byte[] content, @Nullable String password) throws IOException {
		return new KeyFile(Files.write(this.directory.resolve("file"), content), password);
	}

}
