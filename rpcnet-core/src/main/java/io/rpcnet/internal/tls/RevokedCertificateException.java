package io.rpcnet.internal.tls;

import java.security.cert.CertificateException;

/**
 * Thrown when a peer's certificate is listed in {@code rpcnet.certificates.revoked}.
 */
final class RevokedCertificateException extends CertificateException {

	RevokedCertificateException(String serialNumber) {
		super("the certificate %s is revoked by 'rpcnet.certificates.revoked'".formatted(serialNumber));
	}

}
