package io.rpcnet.transport;

/**
 * Whether a listener asks peers for a certificate.
 *
 * @since 0.1.0
 */
public enum ClientAuth {

	/** Do not ask for a certificate. */
	NONE,

	/** Ask for a certificate, and verify it if the peer sends one. */
	WANT,

	/** Refuse peers without a certificate of the trusted authority. */
	NEED

}
