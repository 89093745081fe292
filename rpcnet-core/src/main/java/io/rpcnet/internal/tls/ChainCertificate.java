package io.rpcnet.internal.tls;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The public data of a certificate that identifies this node: the first one of a chain.
 *
 * @param bundle the name of the SSL bundle
 * @param chain the alias of the chain in the bundle's key store
 * @param subject the distinguished name of the certificate's owner, which may be empty
 * @param issuer the distinguished name of the CA that signed it
 * @param serialNumber its serial number, in lower-case hexadecimal
 * @param notBefore when it becomes valid
 * @param notAfter when it expires
 * @param alternativeNames the other names of its owner, such as {@code DNS:localhost},
 * {@code IP:127.0.0.1} or {@code URI:spiffe://example.com/shop}
 * @param since when new connections began to use it
 */
public record ChainCertificate(String bundle, String chain, String subject, String issuer, String serialNumber,
		Instant notBefore, Instant notAfter, List<String> alternativeNames, Instant since) {

	// RFC 5280, section 4.2.1.6; the other types are not text
	private static final Map<Integer, String> NAME_KINDS = Map.of(1, "EMAIL", 2, "DNS", 6, "URI", 7, "IP");

	/**
	 * Return the first certificate of each chain; empty if a bundle has none, or its key
	 * manager does not list them.
	 */
	static List<ChainCertificate> of(String bundle, TlsMaterial material) {
		return material.chains().stream().map((chain) -> {
			X509Certificate certificate = chain.certificates().get(0);
			return new ChainCertificate(bundle, chain.name(), certificate.getSubjectX500Principal().getName(),
					certificate.getIssuerX500Principal().getName(), certificate.getSerialNumber().toString(16),
					certificate.getNotBefore().toInstant(), certificate.getNotAfter().toInstant(),
					alternativeNames(certificate), material.since());
		}).toList();
	}

	/**
	 * Return the name of this certificate for messages, which is never empty.
	 */
	String displayName() {
		return displayName(this.subject, this.alternativeNames, this.serialNumber);
	}

	/**
	 * Return the name of any certificate for messages, which is never empty.
	 */
	static String displayName(X509Certificate certificate) {
		return displayName(certificate.getSubjectX500Principal().getName(), alternativeNames(certificate),
				certificate.getSerialNumber().toString(16));
	}

	// RFC 5280 allows an empty subject, and cert-manager issues such certificates
	private static String displayName(String subject, List<String> alternativeNames, String serialNumber) {
		return !subject.isEmpty() ? subject : alternativeNames.stream().findFirst().orElse("serial=" + serialNumber);
	}

	/**
	 * Return the names in the format of {@link #alternativeNames()}.
	 */
	public static List<String> alternativeNames(X509Certificate certificate) {
		try {
			Collection<List<?>> names = certificate.getSubjectAlternativeNames();
			return Stream.ofNullable(names)
				.flatMap(Collection::stream)
				.filter((name) -> NAME_KINDS.containsKey(name.get(0)))
				.map((name) -> NAME_KINDS.get(name.get(0)) + ":" + name.get(1))
				.toList();
		}
		catch (CertificateParsingException ex) {
			// Names that cannot be parsed match nothing
			return List.of();
		}
	}

}
