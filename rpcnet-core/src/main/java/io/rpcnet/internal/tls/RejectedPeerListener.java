package io.rpcnet.internal.tls;

import java.net.SocketAddress;
import java.security.cert.X509Certificate;

/**
 * Listener for peers that are rejected because their certificate is revoked, expired or
 * not trusted any more.
 */
@FunctionalInterface
public interface RejectedPeerListener {

	/**
	 * Record that a peer was rejected. Called once an hour for each certificate and host,
	 * on a thread that may block. The peer may not own the certificate: a failed
	 * handshake does not prove that.
	 * @param certificate the peer's own certificate
	 * @param address the peer's address
	 * @param reason the reason, without text of the certificate
	 */
	void rejected(X509Certificate certificate, SocketAddress address, String reason);

}
