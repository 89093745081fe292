package io.rpcnet.security;

/**
 * The rule of methods that have none of their own.
 *
 * @since 0.1.0
 */
public enum DefaultRule {

	/** Nobody may call. */
	DENY,

	/** Callers with a valid token or certificate may call. */
	AUTHENTICATED,

	/** Everybody who can connect may call. */
	PERMIT

}
