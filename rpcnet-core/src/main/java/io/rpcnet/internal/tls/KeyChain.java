package io.rpcnet.internal.tls;

import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.X509KeyManager;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A certificate chain that this node can send to its peers.
 *
 * @param name the alias of the chain in the key store
 * @param certificates the certificates, this node's first
 * @param matches whether the private key belongs to this node's certificate
 */
record KeyChain(String name, List<X509Certificate> certificates, boolean matches) {

	private static final Logger logger = LoggerFactory.getLogger(TlsContexts.class);

	private static final List<String> KEY_TYPES = List.of("RSA", "RSASSA-PSS", "EC", "EdDSA", "DSA");

	// RFC 5280, section 4.2.1.12: serverAuth and clientAuth
	private static final List<String> BOTH_USES = List.of("1.3.6.1.5.5.7.3.1", "1.3.6.1.5.5.7.3.2");

	private static final byte[] SIGNED = { 1 };

	private static final String ANY_USE = "2.5.29.37.0";

	/** The length of a public key on a 256-bit curve, in hexadecimal digits. */
	private static final int COORDINATES = 128;

	private static final Map<String, String> SIGNATURES = Map.of("EC", "SHA256withECDSA", "EdDSA", "EdDSA", "DSA",
			"SHA256withDSA");

	// The JDK's PKIX key manager puts a request counter and the index of the key store
	// before the alias
	private static final Pattern ALIAS_PREFIX = Pattern.compile("^\\d+\\.\\d+\\.");

	/**
	 * Return the chains of a key store; empty if there are none, or the key manager does
	 * not list them.
	 * @param only the alias of the only chain that is used, or null for all
	 */
	static List<KeyChain> of(KeyManagerFactory keys, @Nullable String only) {
		return Arrays.stream(keys.getKeyManagers())
			.filter(X509KeyManager.class::isInstance)
			.map(X509KeyManager.class::cast)
			.flatMap(KeyChain::of)
			.filter((chain) -> only == null || only.equalsIgnoreCase(chain.name))
			.toList();
	}

	/**
	 * Warn of certificates that peers will reject because they have expired or are not
	 * valid yet.
	 */
	void warnOfDates(String bundle, Instant now) {
		for (X509Certificate certificate : this.certificates) {
			Instant begin = certificate.getNotBefore().toInstant();
			Instant end = certificate.getNotAfter().toInstant();
			if (now.isBefore(begin) || now.isAfter(end)) {
				logger.warn("Peers will reject the certificate '{}' of chain '{}' in SSL bundle '{}': it {} {}",
						ChainCertificate.displayName(certificate), this.name, bundle,
						now.isAfter(end) ? "expired at" : "is not valid before", now.isAfter(end) ? end : begin);
			}
		}
	}

	/**
	 * Warn if this node's certificate cannot be used both as a server and as a client.
	 * Members of a cluster are both.
	 */
	void warnOfUses(String bundle) {
		X509Certificate certificate = this.certificates.get(0);
		List<String> uses = uses(certificate);
		if (!uses.isEmpty() && !uses.contains(ANY_USE) && !uses.containsAll(BOTH_USES)) {
			logger.warn(
					"Other members will reject the certificate '{}' of chain '{}' in SSL bundle '{}': "
							+ "it is only for servers or only for clients. Request a certificate whose extended "
							+ "key usage includes both serverAuth and clientAuth",
					ChainCertificate.displayName(certificate), this.name, bundle);
		}
	}

	private static List<String> uses(X509Certificate certificate) {
		try {
			List<String> uses = certificate.getExtendedKeyUsage();
			return (uses != null) ? uses : List.of();
		}
		catch (CertificateParsingException ex) {
			// Peers will report what is wrong with it
			return List.of();
		}
	}

	private static Stream<KeyChain> of(X509KeyManager manager) {
		return KEY_TYPES.stream()
			.flatMap((type) -> Stream.ofNullable(manager.getServerAliases(type, null)))
			.flatMap(Arrays::stream)
			.distinct()
			.flatMap((alias) -> Stream.ofNullable(manager.getCertificateChain(alias))
				.map((chain) -> new KeyChain(ALIAS_PREFIX.matcher(alias).replaceFirst(""), List.of(chain),
						isPair(manager.getPrivateKey(alias), chain[0].getPublicKey()))));
	}

	private static boolean isPair(@Nullable PrivateKey key, PublicKey certified) {
		if (key instanceof RSAKey ours && certified instanceof RSAKey theirs) {
			return ours.getModulus().equals(theirs.getModulus());
		}
		String algorithm = SIGNATURES.get(certified.getAlgorithm());
		if (key == null || algorithm == null || isBeside(key, certified)) {
			return true;
		}
		try {
			Signature signature = Signature.getInstance(algorithm);
			signature.initSign(key);
			// JDK 17 does not accept an EdDSA signature of empty data
			signature.update(SIGNED);
			byte[] signed = signature.sign();
			signature.initVerify(certified);
			signature.update(SIGNED);
			return signature.verify(signed);
		}
		catch (SignatureException ex) {
			// The keys are on different curves
			return false;
		}
		catch (GeneralSecurityException ex) {
			// The keys have different algorithms, or a hardware device holds the private
			// key and does not support this signature
			return key.getAlgorithm().equals(certified.getAlgorithm());
		}
	}

	// OpenSSL stores the public key of a curve with the private one. Comparing it is
	// faster than the first signature of a process
	private static boolean isBeside(PrivateKey key, PublicKey certified) {
		byte[] encoded = key.getEncoded();
		String point = HexFormat.of().formatHex(certified.getEncoded());
		return encoded != null && HexFormat.of()
			.formatHex(encoded)
			.contains(point.substring(Math.max(0, point.length() - COORDINATES)));
	}

}
