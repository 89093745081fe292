package io.rpcnet.internal.cli.connection;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;

import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/**
 * Converts private keys to unencrypted PKCS #8, the only format that the JDK reads.
 *
 * @see "RFC 5958"
 */
final class Pkcs8 {

	private static final int OCTET_STRING = 0x04;

	private static final int SEQUENCE = 0x30;

	private static final byte[] VERSION = { 0x02, 0x01, 0x00 };

	/** Marks a DER length that continues in the following bytes. */
	private static final int LONG_FORM = 0x80;

	private Pkcs8() {
	}

	/**
	 * Wrap an RSA key in PKCS #1 or an EC key in SEC 1.
	 * @param owner the public key, whose encoding begins with the same algorithm
	 * identifier
	 */
	static PKCS8EncodedKeySpec wrap(byte[] key, PublicKey owner) {
		ByteBuffer publicKey = ByteBuffer.wrap(owner.getEncoded());
		readHeader(publicKey);
		byte[] algorithm = new byte[readHeader(publicKey)];
		publicKey.get(algorithm);
		ByteArrayOutputStream fields = new ByteArrayOutputStream();
		fields.writeBytes(VERSION);
		fields.writeBytes(element(SEQUENCE, algorithm));
		fields.writeBytes(element(OCTET_STRING, key));
		return new PKCS8EncodedKeySpec(element(SEQUENCE, fields.toByteArray()));
	}

	/** Skip the tag of a DER element, and return its length. */
	private static int readHeader(ByteBuffer der) {
		int first = der.getShort() & 0xFF;
		if (first < LONG_FORM) {
			return first;
		}
		int length = 0;
		for (int i = LONG_FORM; i < first; i++) {
			length = length << 8 | der.get() & 0xFF;
		}
		return length;
	}

	private static byte[] element(int tag, byte[] content) {
		ByteArrayOutputStream der = new ByteArrayOutputStream();
		der.write(tag);
		int lengthBytes = Integer.BYTES - Integer.numberOfLeadingZeros(content.length | 1) / 8;
		if (content.length >= LONG_FORM) {
			der.write(LONG_FORM | lengthBytes);
		}
		for (int i = lengthBytes - 1; i >= 0; i--) {
			der.write(content.length >> 8 * i);
		}
		der.writeBytes(content);
		return der.toByteArray();
	}

	/**
	 * Decrypt a key with the password of its file.
	 */
	static PKCS8EncodedKeySpec decrypt(byte[] key, KeyFile file) {
		String password = file.password();
		if (password == null) {
			throw file.unusable("contains an encrypted key.", "Specify its password with --key-password.");
		}
		try {
			EncryptedPrivateKeyInfo encrypted = new EncryptedPrivateKeyInfo(key);
			AlgorithmParameters parameters = encrypted.getAlgParameters();
			// For PBES2, only the parameters name the cipher
			String algorithm = (parameters != null && encrypted.getAlgName().equals("PBES2")) ? parameters.toString()
					: encrypted.getAlgName();
			Cipher cipher = Cipher.getInstance(algorithm);
			cipher.init(Cipher.DECRYPT_MODE,
					SecretKeyFactory.getInstance(algorithm).generateSecret(new PBEKeySpec(password.toCharArray())),
					parameters);
			return encrypted.getKeySpec(cipher);
		}
		catch (InvalidKeySpecException ex) {
			throw file.unusable("contains a key that the password does not decrypt.", "Check --key-password.");
		}
		catch (IOException | GeneralSecurityException ex) {
			throw file.unusable("contains a key that this JVM cannot decrypt (%s).".formatted(ex.getMessage()),
					"Convert it: openssl pkcs8 -topk8 -v2 aes256 -in %s -out key.pem".formatted(file));
		}
	}

}
