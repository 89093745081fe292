package io.rpcnet.internal.dev;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.spec.RSAPublicKeySpec;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.pem.PemContent;

/**
 * The key that signs the tokens of development mode. The script
 * {@code deploy/bin/dev-token} creates it with the first token, next to the certificates.
 */
public final class IssuerKey {

	private static final String FILE = "issuer-key.pem";

	private IssuerKey() {
	}

	/**
	 * Return the public key, or null if it does not exist or cannot be read.
	 */
	public static @Nullable PublicKey read(Path directory) {
		try {
			if (PemContent.load(directory.resolve(FILE)).getPrivateKey() instanceof RSAPrivateCrtKey key) {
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
