package io.rpcnet.internal.cli.connection;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/**
 * Reads certificates and keys from PEM files.
 *
 * @see "RFC 7468"
 */
final class Pem {

	private static final String BEGIN = "-----BEGIN ";

	private static final String DASHES = "-----";

	private final KeyFile file;

	private final List<Block> blocks = new ArrayList<>();

	Pem(KeyFile file) {
		this.file = file;
		// PEM is ASCII, so removing the zero bytes decodes UTF-16
		String text = new String(file.read(), StandardCharsets.ISO_8859_1).replace("\0", "");
		for (int begin = text.indexOf(BEGIN); begin >= 0; begin = text.indexOf(BEGIN, begin + 1)) {
			int label = text.indexOf(DASHES, begin + BEGIN.length());
			int end = text.indexOf("-----END ", begin);
			if (label < 0 || end < label + DASHES.length()) {
				throw file.unusable("is truncated.", "Copy the file again.");
			}
			this.blocks.add(new Block(text.substring(begin + BEGIN.length(), label),
					text.substring(label + DASHES.length(), end)));
		}
	}

	/**
	 * Return whether the file contains no PEM data.
	 */
	boolean isEmpty() {
		return this.blocks.isEmpty();
	}

	/**
	 * Return all certificates, in their order.
	 */
	List<X509Certificate> certificates() {
		List<X509Certificate> certificates = new ArrayList<>();
		try {
			CertificateFactory factory = CertificateFactory.getInstance("X.509");
			for (Block block : this.blocks) {
				if (block.label().endsWith("CERTIFICATE")) {
					certificates
						.add((X509Certificate) factory.generateCertificate(new ByteArrayInputStream(decode(block))));
				}
			}
		}
		catch (GeneralSecurityException ex) {
			throw this.file.unusable("contains a corrupt certificate.", "Copy the file again.");
		}
		if (certificates.isEmpty()) {
			throw this.file.unusable("contains no certificate in PEM format.", "Check the path.");
		}
		return certificates;
	}

	/**
	 * Return the first private key, in any format that Spring Boot's PEM bundles accept.
	 * @param owner the public key of its certificate, which determines the algorithm
	 */
	PrivateKey key(PublicKey owner) {
		for (Block block : this.blocks) {
			if (block.label().endsWith("PRIVATE KEY")) {
				try {
					return KeyFactory.getInstance(owner.getAlgorithm()).generatePrivate(toPkcs8(block, owner));
				}
				catch (GeneralSecurityException ex) {
					throw this.file.unusable("contains a key that is corrupt or does not belong to the certificate.",
							"Use the certificate and key of the same node.");
				}
			}
		}
		throw this.file.unusable("contains no private key in PEM format.",
				"Specify the key with --key. Convert DER with 'openssl pkey -inform der'.");
	}

	private PKCS8EncodedKeySpec toPkcs8(Block block, PublicKey owner) {
		if (block.text().contains("Proc-Type:")) {
			throw unsupported("legacy OpenSSL encryption");
		}
		return switch (block.label()) {
			case "PRIVATE KEY" -> new PKCS8EncodedKeySpec(decode(block));
			case "RSA PRIVATE KEY", "EC PRIVATE KEY" -> Pkcs8.wrap(decode(block), owner);
			case "ENCRYPTED PRIVATE KEY" -> Pkcs8.decrypt(decode(block), this.file);
			default -> throw unsupported("the '%s' format".formatted(block.label()));
		};
	}

	private CallFailedException unsupported(String format) {
		return this.file.unusable("contains a key with %s, which is not supported.".formatted(format),
				"Convert it: openssl pkcs8 -topk8 -in %s -out key.pem".formatted(this.file));
	}

	private byte[] decode(Block block) {
		try {
			return Base64.getMimeDecoder().decode(block.text());
		}
		catch (IllegalArgumentException ex) {
			throw this.file.unusable("contains invalid Base64.", "Copy the file again.");
		}
	}

	/**
	 * A part of a PEM file.
	 *
	 * @param label the kind of content, such as {@code CERTIFICATE}
	 * @param text the encoded content
	 */
	private record Block(String label, String text) {

	}

}
