package io.rpcnet.internal.security;

import java.security.cert.X509Certificate;

import org.jspecify.annotations.Nullable;

/**
 * A caller whose token was verified.
 *
 * @param caller the caller
 * @param voucher what attached workers get instead of the token
 * @param certificate the certificate that the token is bound to, or null
 * @param needsProof whether the token is bound to a key of its client (DPoP)
 * @param recheckAt when the token must be verified again, in milliseconds since 1970
 * @param expiresAt when the token expires, in milliseconds since 1970
 * @param bytes the estimated size on the heap
 */
record KnownCaller(Caller caller, @Nullable String voucher, @Nullable BoundCertificate certificate, boolean needsProof,
		long recheckAt, long expiresAt, long bytes) {

	boolean isFor(@Nullable X509Certificate certificate) {
		return this.certificate == null || this.certificate.is(certificate);
	}

	KnownCaller withRecheckAt(long later) {
		return new KnownCaller(this.caller, this.voucher, this.certificate, this.needsProof, later, this.expiresAt,
				this.bytes);
	}

}
