package io.rpcnet.internal.dev;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.spec.RSAPublicKeySpec;
import java.time.Clock;
import java.time.Duration;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.boot.ssl.pem.PemContent;

/**
 * Stores the certificates of development mode in a directory, and creates them if they
 * are missing, damaged or about to expire.
 * <p>
 * They are valid for a year, and are replaced in its last week. The new certificates have
 * a new certificate authority: processes that still use the old ones must be restarted.
 * <p>
 * Any number of threads, class loaders and processes may ask for certificates at the same
 * time. One creates them, and all get the same.
 */
public record DevCertificates(@Nullable Path configured, Keytool keytool, Clock clock) {

	static final Duration VALIDITY = Duration.ofDays(365);

	static final Duration RENEW_BEFORE = Duration.ofDays(7);

	private static final Logger logger = LoggerFactory.getLogger(DevCertificates.class);

	public static DevCertificates in(@Nullable Path directory) {
		return new DevCertificates(directory, Keytool.ofThisJvm(), Clock.systemUTC());
	}

	/**
	 * Return the absolute path of the configured or default directory.
	 * @throws FailureAnalyzedException if no directory is configured and this user has no
	 * home
	 */
	public Path directory() {
		if (this.configured != null) {
			return this.configured.toAbsolutePath().normalize();
		}
		Path home = Path.of(System.getProperty("user.home", ""));
		// In a container the user may have no name, and '?' as its home. That would be a
		// directory in the working directory, which may be a source tree.
		if (!home.isAbsolute()) {
			throw new FailureAnalyzedException(
					"There is no directory for development certificates: the "
							+ "home directory of this user is unknown.",
					"Set 'rpcnet.dev.directory' to a directory outside the source tree.");
		}
		return home.resolve(".rpcnet").resolve("dev");
	}

	/**
	 * Return the certificates, which are valid for at least another week. Creates them if
	 * necessary, which blocks for about two seconds.
	 * @throws FailureAnalyzedException if the directory or {@code keytool} cannot be used
	 */
	public CertificateSet get() {
		Path path = directory();
		try {
			PrivateDirectory directory = PrivateDirectory.open(path);
			return directory.alone(() -> logger
				.info("Waiting for another process that is creating development certificates in {}", directory.path()),
					this::readOrMake);
		}
		catch (IOException ex) {
			throw new FailureAnalyzedException(
					"Development certificates cannot be stored in '%s': %s".formatted(path, ex),
					"Set 'rpcnet.dev.directory' to a directory that this user can write to or create.", ex);
		}
	}

	private CertificateSet readOrMake(PrivateDirectory directory) throws IOException {
		CertificateSet kept = CertificateSet.read(directory.path());
		if (kept != null && kept.isUsable(this.clock.instant(), RENEW_BEFORE)) {
			return kept;
		}
		CertificateSet made = directory.replace(CertificateSet.FILES, this::make);
		logger.info((kept != null)
				? "Replaced the development certificates in {}. Restart the processes that still use the old ones"
				: "Created development certificates in {}", directory.path());
		return made;
	}

	private CertificateSet make(PrivateDirectory directory) throws IOException {
		CertificateSet made = this.keytool.make(directory.path(), VALIDITY);
		made.write(directory);
		return made;
	}

	/**
	 * Return the public key for the tokens of development mode, or null if it does not
	 * exist or cannot be read. The script {@code deploy/bin/dev-token} creates it with
	 * the first token, next to the certificates.
	 */
	public static @Nullable PublicKey issuerKey(Path directory) {
		try {
			if (PemContent.load(directory.resolve("issuer-key.pem")).getPrivateKey() instanceof RSAPrivateCrtKey key) {
				return KeyFactory.getInstance("RSA")
					.generatePublic(new RSAPublicKeySpec(key.getModulus(), key.getPublicExponent()));
			}
			return null;
		}
		catch (IOException | GeneralSecurityException | RuntimeException ex) {
			// Damaged: no token can be verified with it
			return null;
		}
	}

}
