package io.rpcnet.internal.cli.connection;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * Reads certificates and keys from a PKCS #12 or JKS store.
 *
 * @param file the store
 * @param passwordOption the option that sets the password, for messages
 */
record KeyStoreFile(KeyFile file, String passwordOption) {

	private static final int JKS_MAGIC = 0xFEEDFEED;

	/**
	 * Return the certificates that a node with this trust store would trust.
	 */
	List<X509Certificate> trusted() {
		try {
			KeyStore store = load();
			List<X509Certificate> trusted = new ArrayList<>();
			for (String alias : Collections.list(store.aliases())) {
				if (store.getCertificate(alias) instanceof X509Certificate certificate) {
					trusted.add(certificate);
				}
			}
			if (trusted.isEmpty()) {
				throw this.file.unusable("contains no trusted certificate.", "Add the CA with 'keytool -importcert'.");
			}
			return trusted;
		}
		catch (IOException | GeneralSecurityException ex) {
			throw unreadable(ex);
		}
	}

	/**
	 * Return a key with its certificate chain.
	 * @param alias the alias of the key, or null if the store has only one
	 */
	ClientCertificate key(@Nullable String alias) {
		try {
			KeyStore store = load();
			String chosen = choose(store, alias);
			PrivateKey key = (PrivateKey) store.getKey(chosen, password());
			return new ClientCertificate(
					Stream.of(store.getCertificateChain(chosen)).map(X509Certificate.class::cast).toList(), key,
					this.file, this.file);
		}
		catch (IOException | GeneralSecurityException ex) {
			throw unreadable(ex);
		}
	}

	private String choose(KeyStore store, @Nullable String alias) throws GeneralSecurityException {
		Set<String> aliases = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
		for (String candidate : Collections.list(store.aliases())) {
			if (store.entryInstanceOf(candidate, KeyStore.PrivateKeyEntry.class)) {
				aliases.add(candidate);
			}
		}
		if (aliases.isEmpty()) {
			throw this.file.unusable("contains no private key.", "Specify the key store, not the trust store.");
		}
		if ((alias != null) ? !aliases.contains(alias) : aliases.size() > 1) {
			throw this.file.unusable("contains the keys %s.".formatted(aliases), "Choose one with --key-alias.");
		}
		return (alias != null) ? alias : aliases.iterator().next();
	}

	private KeyStore load() throws IOException, GeneralSecurityException {
		byte[] content = this.file.read();
		boolean jks = content.length >= Integer.BYTES && ByteBuffer.wrap(content).getInt() == JKS_MAGIC;
		KeyStore store = KeyStore.getInstance(jks ? "JKS" : "PKCS12");
		// JKS encrypts only keys, whose password may differ from that of the store
		store.load(new ByteArrayInputStream(content), jks ? null : password());
		return store;
	}

	private char[] password() {
		return Objects.requireNonNullElse(this.file.password(), "").toCharArray();
	}

	private CallFailedException unreadable(Exception failure) {
		if (failure instanceof UnrecoverableKeyException || failure.getCause() instanceof UnrecoverableKeyException) {
			return this.file.unusable(
					(this.file.password() != null) ? "has another password." : "is protected by a password.",
					"Specify the password with %s.".formatted(this.passwordOption));
		}
		return this.file.unusable("contains no certificate in PEM format, and is not a PKCS #12 or JKS store.",
				"Convert DER with 'openssl x509 -inform der', and PKCS #7 with 'openssl pkcs7 -print_certs'.");
	}

}
