package io.rpcnet.internal.cli.connection;

import java.nio.charset.StandardCharsets;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.regex.Pattern;

import org.springframework.boot.ssl.pem.PemContent;

/**
 * Reads certificates and keys from PEM files, as nodes do.
 */
final class Pem {

	/** A comment, or else the beginning of a certificate, which may be truncated too. */
	private static final Pattern BEGIN = Pattern
		.compile("(?m)^\\h*#.*|(-BEGIN [\\w ]*CERTIFICATE-|-BEGIN[\\w ]*\\s*\\z)");

	private final KeyFile file;

	private final String text;

	Pem(KeyFile file) {
		this.file = file;
		// PEM is ASCII, so removing the zero bytes decodes UTF-16
		this.text = new String(file.read(), StandardCharsets.ISO_8859_1).replace("\0", "");
	}

	/**
	 * Return whether the file contains no PEM data.
	 */
	boolean isEmpty() {
		return !this.text.contains("-----BEGIN ");
	}

	/**
	 * Return all certificates, in their order.
	 */
	List<X509Certificate> certificates() {
		List<X509Certificate> read;
		try {
			read = PemContent.of(this.text).getCertificates();
		}
		catch (IllegalArgumentException | IllegalStateException ex) {
			throw this.file.unusable("contains no certificate in PEM format, or a truncated or corrupt one.",
					"Check the path, or copy the file again.");
		}
		// Spring Boot skips one that is truncated, or that begins in the last line of
		// another
		long begun = BEGIN.matcher(this.text).results().filter((match) -> match.group(1) != null).count();
		if (read.size() < begun) {
			throw this.file.unusable("begins %d certificates, but only %d can be read.".formatted(begun, read.size()),
					"Put each '-----BEGIN' and '-----END' on a separate line, and copy a truncated or damaged certificate again.");
		}
		return read;
	}

	/**
	 * Return the private key.
	 * @param owner the public key of its certificate
	 */
	PrivateKey key(PublicKey owner) {
		PrivateKey key;
		try {
			key = PemContent.of(this.text).getPrivateKey(this.file.password());
		}
		catch (IllegalArgumentException | IllegalStateException ex) {
			throw unreadableKey(owner);
		}
		// TLS would silently send no certificate
		if (key == null || !key.getAlgorithm().equals(owner.getAlgorithm())) {
			throw this.file.unusable("contains a key that does not belong to the certificate.",
					"Use the certificate and key of the same node.");
		}
		return key;
	}

	private CallFailedException unreadableKey(PublicKey owner) {
		if (!this.text.contains("PRIVATE KEY")) {
			return this.file.unusable("contains no private key in PEM format.",
					"Specify the key with --key. Convert DER with 'openssl pkey -inform der'.");
		}
		boolean encrypted = this.text.contains("ENCRYPTED");
		if (encrypted && this.file.password() == null) {
			return this.file.unusable("contains an encrypted key.", "Specify its password with --key-password.");
		}
		String conversion = "openssl pkey -in " + this.file + (encrypted ? " -aes256" : "")
				+ (owner.getAlgorithm().equals("EC") ? " -ec_param_enc named_curve" : "") + " -out key.pem";
		if (encrypted) {
			return this.file.unusable(
					"contains a key that cannot be decrypted: the password is wrong, or the format is not supported.",
					"Check --key-password. If it is correct, convert the key, with a password in ASCII: " + conversion);
		}
		return this.file.unusable("contains a key that is corrupt, or whose format is not supported.",
				"Restore its line breaks if they are lost, or convert it: " + conversion);
	}

}
