package io.rpcnet.internal.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.UnrecoverableKeyException;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.pem.PemContent;
import org.springframework.core.env.PropertyResolver;
import org.springframework.core.io.ResourceLoader;
import org.springframework.util.StringUtils;

/**
 * Examines the files of an SSL bundle, to report which one is wrong and how to correct
 * it.
 */
record BundleFiles(PropertyResolver settings, ResourceLoader resources) {

	static final String KEY_STORE = "keystore";

	static final String TRUST_STORE = "truststore";

	/** A comment, or else the beginning of a certificate, which may be truncated too. */
	private static final Pattern BEGIN = Pattern
		.compile("(?m)^\\h*#.*|(-BEGIN [\\w ]*CERTIFICATE-|-BEGIN[\\w ]*\\s*\\z)");

	/**
	 * Return the files of a key store or trust store as a string for messages.
	 * @param store {@code keystore} or {@code truststore}
	 * @return the locations; empty if the bundle is not defined by properties
	 */
	String locations(String bundle, String store) {
		return Stream
			.of(pem(bundle, store) + ".certificate", pem(bundle, store) + ".private-key",
					jks(bundle, store) + ".location")
			.map(this::setting)
			.filter(Objects::nonNull)
			.map(KeyFile::name)
			.collect(Collectors.joining(" and "));
	}

	/**
	 * Return the problems of a bundle's files; empty if there are none, or the bundle is
	 * not defined by properties.
	 */
	List<BundleProblem> problems(String bundle) {
		return Stream
			.of(check(pem(bundle, KEY_STORE) + ".certificate", BundleFiles::ofCertificates),
					check(pem(bundle, KEY_STORE) + ".private-key", this::ofPrivateKey),
					check(pem(bundle, TRUST_STORE) + ".certificate", BundleFiles::ofCertificates),
					check(jks(bundle, KEY_STORE) + ".location", (file) -> ofStore(file, bundle, KEY_STORE)),
					check(jks(bundle, TRUST_STORE) + ".location", (file) -> ofStore(file, bundle, TRUST_STORE)))
			.filter(Objects::nonNull)
			.toList();
	}

	/**
	 * Check that Spring Boot reads all certificates in the PEM files of a bundle. It
	 * silently skips one that is truncated, or that begins in the last line of another.
	 * @throws IllegalStateException if it does not; {@link #problems} then names the file
	 */
	void requireAllCertificates(String bundle) {
		for (String store : List.of(KEY_STORE, TRUST_STORE)) {
			String key = pem(bundle, store) + ".certificate";
			String location = setting(key);
			try {
				if (location != null && ofDropped(KeyFile.read(key, location, this.resources)) != null) {
					throw new IllegalStateException("Not all certificates of '%s' can be read".formatted(key));
				}
			}
			catch (IOException ex) {
				// The file may have been deleted after Spring Boot has read it
			}
		}
	}

	private static @Nullable BundleProblem ofDropped(KeyFile file) {
		// Without the zero bytes, the pattern also finds a part in UTF-16
		long begun = BEGIN.matcher(file.text().replace("\0", ""))
			.results()
			.filter((match) -> match.group(1) != null)
			.count();
		int read = (begun > 1) ? PemContent.of(file.text()).getCertificates().size() : 1;
		return (read >= begun) ? null : new BundleProblem(
				"'%s' is %s, which begins %d certificates, but only %d can be read.".formatted(file.key(), file.name(),
						begun, read),
				"Put each '-----BEGIN' and '-----END' on a separate line, and copy a truncated or damaged certificate again.");
	}

	private static String pem(String bundle, String store) {
		return "spring.ssl.bundle.pem.%s.%s".formatted(bundle, store);
	}

	private static String jks(String bundle, String store) {
		return "spring.ssl.bundle.jks.%s.%s".formatted(bundle, store);
	}

	private @Nullable String setting(String key) {
		String value = this.settings.getProperty(key);
		return StringUtils.hasText(value) ? value : null;
	}

	private @Nullable BundleProblem check(String key, Function<KeyFile, @Nullable BundleProblem> check) {
		String location = setting(key);
		if (location == null) {
			return null;
		}
		try {
			return check.apply(KeyFile.read(key, location, this.resources));
		}
		catch (IOException | IllegalStateException ex) {
			return new BundleProblem("'%s' is %s, which cannot be read.".formatted(key, KeyFile.name(location)),
					"Set '%s' to an existing file that this process can read.".formatted(key));
		}
	}

	private static @Nullable BundleProblem ofCertificates(KeyFile file) {
		try {
			List<X509Certificate> certificates = PemContent.of(file.text()).getCertificates();
			BundleProblem dropped = ofDropped(file);
			return (dropped == null && file.key().endsWith("keystore.certificate")) ? ofChain(file, certificates)
					: dropped;
		}
		catch (RuntimeException ex) {
			return notPem(file, "CERTIFICATE");
		}
	}

	private static BundleProblem notPem(KeyFile file, String label) {
		return new BundleProblem(
				"'%s' is %s, which is not PEM text in UTF-8 with a valid '-----BEGIN %s-----' section."
					.formatted(file.key(), file.name(), label),
				("Set '%s' to such a file. Save UTF-16 as UTF-8, and use openssl to convert DER, PKCS #7, PKCS #12, "
						+ "or an encrypted key that is not PKCS #8.")
					.formatted(file.key()));
	}

	private static @Nullable BundleProblem ofChain(KeyFile file, List<X509Certificate> chain) {
		boolean ordered = IntStream.range(1, chain.size())
			.allMatch((i) -> chain.get(i - 1).getIssuerX500Principal().equals(chain.get(i).getSubjectX500Principal()));
		return ordered ? null
				: new BundleProblem(
						"'%s' is %s, whose certificates are not in chain order: %s.".formatted(file.key(), file.name(),
								chain.stream()
									.map((certificate) -> "'%s'".formatted(ChainCertificate.displayName(certificate)))
									.collect(Collectors.joining(", "))),
						"Put this node's certificate first, then the certificate of its "
								+ "issuer, and so on. Remove all other certificates.");
	}

	private @Nullable BundleProblem ofPrivateKey(KeyFile file) {
		String key = file.key() + "-password";
		String password = setting(key);
		try {
			PemContent.of(file.text()).getPrivateKey(password);
			return null;
		}
		catch (RuntimeException ex) {
			if (!file.text().contains("ENCRYPTED PRIVATE KEY")) {
				return notPem(file, "PRIVATE KEY");
			}
			String problem = (password != null) ? "'%s' is not the password of %s.".formatted(key, file.name())
					: "'%s' is %s, which is an encrypted private key, but '%s' is not set.".formatted(file.key(),
							file.name(), key);
			return new BundleProblem(problem, "Set '%s' to the password of the key.".formatted(key));
		}
	}

	private @Nullable BundleProblem ofStore(KeyFile file, String bundle, String store) {
		String key = jks(bundle, store) + ".password";
		String password = setting(key);
		try {
			String type = setting(jks(bundle, store) + ".type");
			KeyStore opened = KeyStore.getInstance((type != null) ? type : KeyStore.getDefaultType());
			opened.load(new ByteArrayInputStream(file.content()), (password != null) ? password.toCharArray() : null);
			return (password != null) ? ofKeyPassword(file, bundle, opened, password)
					: new BundleProblem("'%s' is not set, but %s is password-protected.".formatted(key, file.name()),
							"Set '%s'.".formatted(key));
		}
		catch (IOException ex) {
			return (ex.getCause() instanceof UnrecoverableKeyException)
					? new BundleProblem("'%s' is not the password of %s.".formatted(key, file.name()),
							"Set it to the password that 'keytool -list -keystore %s' accepts.".formatted(file.path()))
					: notAStore(file, bundle, store);
		}
		catch (GeneralSecurityException ex) {
			// The exception of the bundle names the unsupported type or algorithm
			return null;
		}
	}

	private static BundleProblem notAStore(KeyFile file, String bundle, String store) {
		String command = store.equals(TRUST_STORE)
				? "keytool -importcert -alias ca -file %s -storetype pkcs12 -keystore %s.p12"
				: "openssl pkcs12 -export -in %s -out %s.p12";
		return new BundleProblem("'%s' is %s, which is not a valid key store.".formatted(file.key(), file.name()),
				"Define the bundle under '%s' if it is PEM, or create a key store with '%s'."
					.formatted(pem(bundle, store), command.formatted(file.path(), file.path())));
	}

	private @Nullable BundleProblem ofKeyPassword(KeyFile file, String bundle, KeyStore store, String password)
			throws GeneralSecurityException {
		String key = "spring.ssl.bundle.jks.%s.key.password".formatted(bundle);
		String set = setting(key);
		for (String alias : Collections.list(store.aliases())) {
			try {
				store.getKey(alias, ((set != null) ? set : password).toCharArray());
			}
			catch (UnrecoverableKeyException ex) {
				return new BundleProblem(
						"'%s' is not the password of the private key '%s' in %s.".formatted(key, alias, file.name()),
						"Set it to the password of the key, which can differ from the password of the store.");
			}
		}
		return null;
	}

}
