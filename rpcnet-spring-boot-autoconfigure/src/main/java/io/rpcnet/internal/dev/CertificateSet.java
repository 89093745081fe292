package io.rpcnet.internal.dev;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.pem.PemContent;

/**
 * The certificates of development mode: a certificate authority (CA), and a node with its
 * private key.
 *
 * @param authority the CA's certificate, whose private key was deleted
 * @param chain the node's certificate, then the CA's
 * @param key the node's private key
 */
record CertificateSet(X509Certificate authority, List<X509Certificate> chain, PrivateKey key) {

	private static final String AUTHORITY_FILE = "ca.pem";

	private static final String CHAIN_FILE = "node.pem";

	private static final String KEY_FILE = "node-key.pem";

	/**
	 * The files of a set. The key must be the last, see {@link PrivateDirectory#replace}.
	 */
	static final List<String> FILES = List.of(AUTHORITY_FILE, CHAIN_FILE, KEY_FILE);

	static CertificateSet of(KeyStore store, String alias, char[] password) throws GeneralSecurityException {
		List<X509Certificate> chain = Stream.of(store.getCertificateChain(alias))
			.map(X509Certificate.class::cast)
			.toList();
		return new CertificateSet(chain.get(chain.size() - 1), chain, (PrivateKey) store.getKey(alias, password));
	}

	static @Nullable CertificateSet read(Path directory) {
		try {
			X509Certificate authority = PemContent.load(directory.resolve(AUTHORITY_FILE)).getCertificates().get(0);
			PemContent chain = PemContent.load(directory.resolve(CHAIN_FILE));
			PrivateKey key = PemContent.load(directory.resolve(KEY_FILE)).getPrivateKey();
			return (key != null) ? new CertificateSet(authority, List.copyOf(chain.getCertificates()), key) : null;
		}
		catch (IOException | RuntimeException ex) {
			// Missing or damaged, so that a new set is created
			return null;
		}
	}

	void write(PrivateDirectory directory) throws IOException {
		try {
			StringBuilder certificates = new StringBuilder();
			for (X509Certificate certificate : this.chain) {
				certificates.append(pem("CERTIFICATE", certificate.getEncoded()));
			}
			directory.write(AUTHORITY_FILE, pem("CERTIFICATE", this.authority.getEncoded()));
			directory.write(CHAIN_FILE, certificates.toString());
			directory.write(KEY_FILE, pem("PRIVATE KEY", this.key.getEncoded()));
		}
		catch (CertificateEncodingException ex) {
			throw new IOException(ex);
		}
	}

	private static String pem(String label, byte[] content) {
		String base64 = Base64.getMimeEncoder(64, new byte[] { '\n' }).encodeToString(content);
		return "-----BEGIN %s-----\n%s\n-----END %s-----\n".formatted(label, base64, label);
	}

	/**
	 * Return whether the parts belong together and are valid.
	 * @param remaining how long they must remain valid
	 */
	boolean isUsable(Instant now, Duration remaining) {
		try {
			X509Certificate node = this.chain.get(0);
			for (X509Certificate certificate : List.of(node, this.authority)) {
				certificate.checkValidity(Date.from(now));
				certificate.checkValidity(Date.from(now.plus(remaining)));
				certificate.verify(this.authority.getPublicKey());
			}
			return isKeyOf(node) && this.chain.get(this.chain.size() - 1).equals(this.authority);
		}
		catch (GeneralSecurityException ex) {
			// Expired, or signed by another CA, or with an unknown algorithm
			return false;
		}
	}

	private boolean isKeyOf(X509Certificate node) throws GeneralSecurityException {
		Signature signature = Signature.getInstance("SHA256withECDSA");
		signature.initSign(this.key);
		byte[] signed = signature.sign();
		signature.initVerify(node);
		return signature.verify(signed);
	}

}
