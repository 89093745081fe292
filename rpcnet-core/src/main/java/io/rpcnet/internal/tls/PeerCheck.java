package io.rpcnet.internal.tls;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;

/**
 * An additional check of peers whose CA is trusted.
 */
@FunctionalInterface
interface PeerCheck {

	/**
	 * Check a peer.
	 * @param chain the peer's certificates, its own first
	 * @throws CertificateException if the peer is rejected
	 */
	void check(X509Certificate[] chain) throws CertificateException;

	/**
	 * Return a check that makes another one after this one.
	 */
	default PeerCheck and(PeerCheck other) {
		return (chain) -> {
			check(chain);
			other.check(chain);
		};
	}

}
