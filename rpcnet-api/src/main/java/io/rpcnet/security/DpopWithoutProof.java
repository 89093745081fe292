package io.rpcnet.security;

/**
 * Where a node accepts a token that is bound to a key of its client (DPoP), but is sent
 * as a bearer token, without a proof of that key. A token whose proof Spring Security has
 * verified is always accepted.
 *
 * @since 0.1.0
 * @see "RFC 9449, section 7.2"
 */
public enum DpopWithoutProof {

	/**
	 * Over RPC, where token relay cannot send a proof. Calls over HTTP are rejected.
	 */
	RPC_ONLY,

	/**
	 * Over RPC and over HTTP, unless the application's filter chain rejects the token.
	 */
	ACCEPT,

	/**
	 * Nowhere, which is the default, so relayed tokens of this kind are also rejected.
	 */
	REJECT

}
