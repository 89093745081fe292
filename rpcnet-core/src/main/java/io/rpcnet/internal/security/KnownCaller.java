package io.rpcnet.internal.security;

import java.security.cert.X509Certificate;
import java.util.Map;

import com.nimbusds.jose.util.X509CertUtils;
import org.jspecify.annotations.Nullable;

/**
 * A caller whose token was verified.
 *
 * @param caller the caller
 * @param check identifies the caller of each further call, or null if calls share this
 * caller
 * @param voucher what attached workers get instead of the token, if the caller is shared
 * @param thumbprint the SHA-256 hash of the client certificate that the token is bound
 * to, in Base64, or null. A stolen token is useless without the key of this certificate
 * @param needsProof whether the token is bound to a key of its client (DPoP)
 * @param recheckAt when the token must be verified again, in milliseconds since 1970
 * @param expiresAt when the token expires, in milliseconds since 1970
 * @param bytes the estimated size on the heap
 */
record KnownCaller(Caller caller, TokenVerifier.@Nullable CallCheck check, @Nullable String voucher,
		@Nullable String thumbprint, boolean needsProof, long recheckAt, long expiresAt, long bytes) {

	/**
	 * Return the thumbprint in a token, or null if it is bound to no certificate.
	 * @see "RFC 8705, section 3.1"
	 */
	static @Nullable String thumbprintOf(Map<String, Object> claims) {
		Object thumbprint = (claims.get("cnf") instanceof Map<?, ?> proofs) ? proofs.get("x5t#S256") : null;
		return (thumbprint != null) ? thumbprint.toString() : null;
	}

	/**
	 * Return whether a connection may use the token.
	 * @param certificate the verified certificate of the connection, or null without one
	 */
	boolean isFor(@Nullable X509Certificate certificate) {
		return this.thumbprint == null || (certificate != null
				&& this.thumbprint.equals(String.valueOf(X509CertUtils.computeSHA256Thumbprint(certificate))));
	}

	boolean isShared() {
		return this.check == null;
	}

	/** Return the caller for one call, which may change its authentication. */
	Caller forCall() {
		return isShared() ? SingleCallCaller.of(this.caller) : this.caller;
	}

	KnownCaller withCaller(Caller checked) {
		return new KnownCaller(checked, this.check, null, this.thumbprint, this.needsProof, this.recheckAt,
				this.expiresAt, this.bytes);
	}

	KnownCaller withRecheckAt(long later) {
		return new KnownCaller(this.caller, this.check, this.voucher, this.thumbprint, this.needsProof, later,
				this.expiresAt, this.bytes);
	}

}
