package io.rpcnet.internal.server;

import java.security.Principal;
import java.security.cert.X509Certificate;

import io.rpcnet.CallIdentity;
import io.rpcnet.internal.tls.CertificateNames;

/**
 * A peer that has connected with a certificate.
 *
 * @param certificate the certificate
 */
record CertifiedPeer(X509Certificate certificate) implements CallIdentity, Principal {

	@Override
	public Principal principal() {
		return this;
	}

	@Override
	public String getName() {
		return CertificateNames.nameOf(this.certificate);
	}

	@Override
	public String toString() {
		return getName();
	}

}
