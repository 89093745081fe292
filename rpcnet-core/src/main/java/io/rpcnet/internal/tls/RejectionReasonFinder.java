package io.rpcnet.internal.tls;

import java.security.GeneralSecurityException;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateRevokedException;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.log.Causes;

/**
 * Finds the reason why a peer is rejected, if its certificate was valid once.
 * <p>
 * Any peer can create a certificate with any content, but cannot sign it as a trusted CA.
 * The JDK reports an expired certificate before it checks the signature, so the signature
 * is checked here.
 */
final class RejectionReasonFinder {

	private static final String REVOKED = "the certificate is revoked";

	private static final String EXPIRED = "the certificate has expired";

	private static final String NO_MORE = "the certificate is no longer trusted";

	private RejectionReasonFinder() {
	}

	/**
	 * Return the reason for a peer that was accepted before, without text of its
	 * certificate.
	 */
	static String of(CertificateException rejection) {
		if (isRevoked(rejection)) {
			return REVOKED;
		}
		return Causes.include(rejection, CertificateExpiredException.class) ? EXPIRED : NO_MORE;
	}

	/**
	 * Return the reason for a peer that is rejected in a full handshake, without text of
	 * its certificate.
	 * @param current the CAs that are trusted
	 * @param former the CAs that were trusted before
	 * @return the reason, or null for a peer that would never have been accepted
	 */
	static @Nullable String of(X509Certificate[] chain, CertificateException rejection,
			Collection<X509Certificate> current, Collection<X509Certificate> former) {
		if (rejection instanceof RevokedCertificateException) {
			// The signature was checked before the list of revoked certificates
			return REVOKED;
		}
		Date end = Arrays.stream(chain).map(X509Certificate::getNotAfter).min(Date::compareTo).orElseThrow();
		boolean revoked = isRevoked(rejection);
		if ((revoked || end.before(new Date())) && areSignedBy(current, chain, end)) {
			return revoked ? REVOKED : EXPIRED;
		}
		return areSignedBy(former, chain, end) ? NO_MORE : null;
	}

	private static boolean isRevoked(CertificateException rejection) {
		return rejection instanceof RevokedCertificateException
				|| Causes.include(rejection, CertificateRevokedException.class);
	}

	private static boolean areSignedBy(Collection<X509Certificate> authorities, X509Certificate[] chain, Date date) {
		List<X509Certificate> path = Arrays.stream(chain)
			.takeWhile((certificate) -> !authorities.contains(certificate))
			.toList();
		if (path.isEmpty()) {
			// The peer's certificate is itself a trusted one
			return true;
		}
		try {
			Set<TrustAnchor> anchors = authorities.stream()
				.map((authority) -> new TrustAnchor(authority, null))
				.collect(Collectors.toSet());
			PKIXParameters parameters = new PKIXParameters(anchors);
			parameters.setRevocationEnabled(false);
			parameters.setDate(date);
			CertPathValidator.getInstance("PKIX")
				.validate(CertificateFactory.getInstance("X.509").generateCertPath(path), parameters);
			return true;
		}
		catch (GeneralSecurityException ex) {
			return false;
		}
	}

}
