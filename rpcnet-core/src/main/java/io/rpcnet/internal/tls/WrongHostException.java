package io.rpcnet.internal.tls;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;

import org.jspecify.annotations.Nullable;
import org.springframework.util.PatternMatchUtils;

/**
 * Thrown in a handshake with a server whose certificate is trusted, but is for another
 * host. Unlike the JDK's exception, it has the names in the certificate.
 */
final class WrongHostException extends CertificateException {

	/**
	 * The messages of the JDK, which has no exception type for a wrong host. The last one
	 * is about a name that no certificate can match, such as one with an underscore.
	 */
	private static final String[] JDK_MESSAGES = { "No subject alternative*", "No name matching*",
			"Illegal given domain name*" };

	WrongHostException(String host, X509Certificate certificate, CertificateException cause) {
		super("it is for %s, not for '%s'"
			.formatted(PeerIdentities.text(ChainCertificate.alternativeNames(certificate)), host), cause);
	}

	/** Return whether a message is the JDK's about a wrong host. */
	static boolean isReportedBy(@Nullable String message) {
		return PatternMatchUtils.simpleMatch(JDK_MESSAGES, message);
	}

}
