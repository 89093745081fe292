package io.rpcnet.internal.wire;

import org.jspecify.annotations.Nullable;

/**
 * The cause of a rejection by this node, which cannot fetch the keys of the token's
 * issuer. It is not sent, because the address may be internal.
 */
public final class MissingKeysException extends RuntimeException {

	private static final long serialVersionUID = 1;

	private final String address;

	/**
	 * Create an exception.
	 * @param address the URL of the keys or of their issuer, or an empty string
	 * @param reason why the request has failed
	 */
	public MissingKeysException(String address, @Nullable String reason, @Nullable Throwable cause) {
		super(reason, cause, false, false);
		this.address = address.replaceFirst("\\?.*", "").replaceFirst("//[^/]*@", "//");
	}

	/** Return the URL without credentials and query, or an empty string if unknown. */
	public String address() {
		return this.address;
	}

}
