package io.rpcnet.internal.wire;

/**
 * The cause of a rejection by this node, which identifies the limit that was reached. As
 * a cause, it survives when an interceptor copies the rejection. It is not sent.
 */
public final class LimitException extends RuntimeException {

	private static final long serialVersionUID = 1;

	private final String property;

	public LimitException(String property) {
		super(property, null, false, false);
		this.property = property;
	}

	/** Return the property that sets the limit. */
	public String property() {
		return this.property;
	}

}
