package io.rpcnet.internal.security;

import java.security.Principal;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.rpcnet.CallIdentity;
import io.rpcnet.internal.wire.BearerToken;
import io.rpcnet.internal.wire.Voucher;

/**
 * The identity and the permissions of a caller.
 */
public interface Caller extends CallIdentity {

	/** An anonymous caller. */
	Caller NOBODY = new UnverifiedCaller(BearerToken.NOBODY);

	/**
	 * Return whether the caller has a permission.
	 * @param permission the permission
	 * @return whether its token or certificate grants the permission
	 */
	boolean has(String permission);

	/**
	 * Return the name of the caller, for messages and vouchers.
	 * @return the name; empty if there is none, or if it would reveal the token
	 */
	default String name() {
		Principal principal = principal();
		String name = (principal != null) ? Objects.requireNonNullElse(principal.getName(), "") : "";
		BearerToken token = token();
		// The application's own converter of tokens may take the token for the name
		return (token != null && name.contains(token.reveal())) ? "" : name;
	}

	/**
	 * Return the token that the caller has sent.
	 * @return the token, or null without one
	 */
	default @Nullable BearerToken token() {
		return null;
	}

	@Override
	default boolean hasToken() {
		BearerToken token = token();
		return (token != null && token.length() > 0) || isTokenWithheld();
	}

	/**
	 * Explain why a caller that has presented an identity is anonymous.
	 * @return sentences to append to a rejection, each after a space; empty by default
	 */
	default String whyAnonymous() {
		return "";
	}

	/**
	 * Return whether a filter chain has authenticated the caller, but has not kept a
	 * token.
	 * @return false by default
	 */
	default boolean isUserWithoutToken() {
		return false;
	}

	/**
	 * Return whether the caller has sent a token that a director has replaced by a
	 * voucher.
	 * @return false by default
	 */
	default boolean isTokenWithheld() {
		return false;
	}

	/**
	 * Return the names of the certificate that identifies the caller, as directors pass
	 * them on.
	 * @return the names, one on each line; null for a caller with a token, or an
	 * anonymous one
	 */
	default @Nullable String certificateNames() {
		return null;
	}

	/**
	 * Return what an attached worker gets instead of the token.
	 * @return the encoded {@link Voucher}, or null unless this node has verified the
	 * caller's token itself
	 */
	default @Nullable String voucher() {
		return null;
	}

}
