package io.rpcnet.internal.tls;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * The formats of certificate and key files, recognized by their first bytes.
 *
 * @see "RFC 7468 (PEM), RFC 7292 (PKCS #12), RFC 5958 (PKCS #8), RFC 2315 (PKCS #7)"
 */
enum KeyFileForm {

	/** Certificates or a private key in PEM. */
	PEM("PEM", null),

	/** A private key that needs a password. */
	ENCRYPTED_KEY("an encrypted private key", "openssl pkey -in %1$s -out %2$s"),

	/** A private key that was encrypted by OpenSSL before version 1.0. */
	OLD_ENCRYPTED_KEY("a private key in the encrypted format of old OpenSSL versions",
			"openssl pkcs8 -topk8 -in %1$s -out %2$s"),

	/** PEM in UTF-16, as the Windows shell writes the output of commands. */
	UTF_16("text in UTF-16", "iconv -f UTF-16 -t UTF-8 %1$s > %2$s"),

	DER_CERTIFICATE("a certificate in DER", "openssl x509 -inform der -in %1$s -out %2$s"),

	DER_KEY("a private key in DER", "openssl pkey -inform der -in %1$s -out %2$s"),

	/** Certificates as Windows exports them, in PEM. */
	PKCS_7("PKCS #7", "openssl pkcs7 -print_certs -in %1$s -out %2$s"),

	/** Certificates as Windows exports them, in binary. */
	DER_PKCS_7("PKCS #7 in DER", "openssl pkcs7 -inform der -print_certs -in %1$s -out %2$s"),

	/** A key store of Java or other software. */
	PKCS_12("a PKCS #12 store", "openssl pkcs12 -nodes -in %1$s -out %2$s"),

	/** A key store of Java only. */
	JKS("a Java key store",
			"keytool -importkeystore -srckeystore %1$s -destkeystore %3$s -deststoretype pkcs12 "
					+ "&& openssl pkcs12 -nodes -in %3$s -out %2$s"),

	OTHER("neither PEM nor a key store", null);

	/**
	 * The header of OpenSSL's oldest encryption. OpenSSL still writes it with the option
	 * -traditional.
	 */
	private static final String OLD_ENCRYPTION = "Proc-Type: 4,ENCRYPTED";

	private static final int LENGTH_OF_LENGTH = 0x7F;

	private static final int LONG_LENGTH = 0x80;

	private final String description;

	private final @Nullable String command;

	KeyFileForm(String description, @Nullable String command) {
		this.description = description;
		this.command = command;
	}

	/**
	 * Return the format of a file.
	 * @param label the end of the PEM label that is expected, such as {@code PRIVATE KEY}
	 */
	static KeyFileForm of(byte[] content, String label) {
		String start = hex(content, 0);
		if (start.startsWith("30")) {
			return ofDer(content);
		}
		if (start.startsWith("feedfeed") || start.startsWith("cececece")) {
			return JKS;
		}
		boolean wide = Stream.of("fffe", "feff", "2d00", "002d").anyMatch(start::startsWith);
		return wide ? UTF_16 : ofText(new String(content, StandardCharsets.ISO_8859_1), label);
	}

	private static KeyFileForm ofDer(byte[] content) {
		int first = skipHeader(content, 0);
		String start = hex(content, first);
		if (start.startsWith("020103")) {
			return PKCS_12;
		}
		if (start.startsWith("06092a864886f70d0107")) {
			return DER_PKCS_7;
		}
		// An encrypted key begins with the object identifier of its algorithm
		boolean key = start.startsWith("0201") || hex(content, skipHeader(content, first)).startsWith("06");
		return key ? DER_KEY : DER_CERTIFICATE;
	}

	private static int skipHeader(byte[] content, int at) {
		int length = (at + 1 < content.length) ? content[at + 1] & 0xFF : 0;
		return at + 2 + ((length > LONG_LENGTH) ? length & LENGTH_OF_LENGTH : 0);
	}

	private static String hex(byte[] content, int at) {
		int from = Math.min(at, content.length);
		return HexFormat.of().formatHex(content, from, Math.min(from + 10, content.length));
	}

	private static KeyFileForm ofText(String text, String label) {
		if (text.contains("-----BEGIN PKCS7-----")) {
			return PKCS_7;
		}
		if (!text.contains(label + "-----")) {
			return OTHER;
		}
		if (text.contains("ENCRYPTED " + label)) {
			return ENCRYPTED_KEY;
		}
		return text.contains(OLD_ENCRYPTION) ? OLD_ENCRYPTED_KEY : PEM;
	}

	/**
	 * Return the shell command that converts a file to PEM, or null if there is none.
	 */
	@Nullable String command(String file) {
		String base = file.replaceFirst("\\.\\w+$", "");
		return (this.command != null) ? this.command.formatted(file, base + "-new.pem", base + "-new.p12") : null;
	}

	/**
	 * Return the description of the format, for use after "is".
	 */
	@Override
	public String toString() {
		return this.description;
	}

}
