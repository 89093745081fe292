package io.rpcnet.internal.security;

import java.security.Principal;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.wire.BearerToken;

/**
 * A caller whose token was not verified, perhaps because this node has no issuer
 * configured. The caller is anonymous here, but further calls can relay the token to
 * nodes that verify it.
 *
 * @param token the token
 * @param isTokenWithheld whether a director has replaced the token by a voucher that
 * identifies no caller
 * @param whyAnonymous the explanation for a rejection, or an empty string
 */
public record UnverifiedCaller(BearerToken token, boolean isTokenWithheld, String whyAnonymous) implements Caller {

	public UnverifiedCaller(BearerToken token) {
		this(token, false, "");
	}

	/** Return a caller without a token whose identity does not count. */
	static Caller because(String explanation) {
		return new UnverifiedCaller(BearerToken.NOBODY, false, " " + explanation);
	}

	@Override
	public @Nullable Principal principal() {
		return null;
	}

	@Override
	public boolean has(String permission) {
		return false;
	}

}
