package io.rpcnet.security;

/**
 * The tokens that a node verifies by OAuth 2.0 token introspection.
 *
 * @since 0.1.0
 */
public enum IntrospectedTokens {

	/**
	 * No token is introspected, so only JWTs are accepted.
	 */
	NONE,

	/**
	 * All tokens are introspected, including JWTs.
	 */
	ALL,

	/**
	 * Tokens with a JWT header go only to the JWT decoder. All others are introspected.
	 */
	NON_JWT

}
