package io.rpcnet.internal.jwt;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.cert.CertificateFactory;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.springframework.util.Assert;

/**
 * Reads a PEM file with a public key or a certificate.
 */
final class PublicKeyFile {

	private static final Pattern PEM = Pattern.compile("-----BEGIN ([A-Z ]+)-----([^-]+)-----END \\1-----");

	private PublicKeyFile() {
	}

	/**
	 * Read the public key, for RSA or an elliptic curve.
	 * @throws IllegalArgumentException if the file has no such key
	 */
	static PublicKey read(byte[] content) {
		Matcher pem = PEM.matcher(new String(content, StandardCharsets.ISO_8859_1));
		Assert.isTrue(pem.find(), "it is not a PEM file");
		try {
			byte[] decoded = Base64.getMimeDecoder().decode(pem.group(2));
			return switch (pem.group(1)) {
				case "PUBLIC KEY" -> key(new X509EncodedKeySpec(decoded));
				case "CERTIFICATE" -> CertificateFactory.getInstance("X.509")
					.generateCertificate(new ByteArrayInputStream(decoded))
					.getPublicKey();
				default ->
					throw new IllegalArgumentException("it contains a %s, not a PUBLIC KEY".formatted(pem.group(1)));
			};
		}
		catch (GeneralSecurityException ex) {
			throw new IllegalArgumentException("its content is corrupt or has an unknown format", ex);
		}
	}

	private static PublicKey key(X509EncodedKeySpec encoded) throws GeneralSecurityException {
		try {
			return KeyFactory.getInstance("RSA").generatePublic(encoded);
		}
		catch (InvalidKeySpecException ex) {
			return KeyFactory.getInstance("EC").generatePublic(encoded);
		}
	}

}
