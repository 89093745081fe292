package io.rpcnet.internal.tls;

import java.security.cert.CertificateException;

/**
 * Thrown in a handshake with a peer that is trusted but has none of the expected names.
 * The message has both the peer's names and the expected ones.
 */
final class UnexpectedPeerException extends CertificateException {

	UnexpectedPeerException(String message) {
		super(message);
	}

}
