package io.rpcnet.internal.security;

import java.security.cert.X509Certificate;
import java.util.Map;

import com.nimbusds.jose.util.X509CertUtils;
import org.jspecify.annotations.Nullable;
import org.springframework.security.oauth2.jwt.Jwt;

/**
 * The client certificate that a token is bound to. A stolen token is useless without the
 * key of this certificate.
 *
 * @param thumbprint the SHA-256 hash of the certificate, in Base64 as the token has it
 * @see "RFC 8705, section 3.1"
 */
record BoundCertificate(String thumbprint) {

	/**
	 * Return the certificate that a token is bound to, or null when it is bound to none.
	 */
	static @Nullable BoundCertificate of(Jwt token) {
		Object thumbprint = (token.getClaim("cnf") instanceof Map<?, ?> proofs) ? proofs.get("x5t#S256") : null;
		return (thumbprint != null) ? new BoundCertificate(thumbprint.toString()) : null;
	}

	/**
	 * Return whether this is the certificate of a connection.
	 * @param certificate the verified certificate of the connection, or null without one
	 */
	boolean is(@Nullable X509Certificate certificate) {
		return certificate != null
				&& this.thumbprint.equals(String.valueOf(X509CertUtils.computeSHA256Thumbprint(certificate)));
	}

}
