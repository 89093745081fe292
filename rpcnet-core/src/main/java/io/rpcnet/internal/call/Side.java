package io.rpcnet.internal.call;

import java.util.Locale;

/**
 * The side on which a call is observed.
 */
public enum Side {

	/** The node that handles the call. */
	SERVER,

	/** The node that makes the call. */
	CLIENT,

	/** The node that passes the call on, from its caller to another node. */
	FORWARD;

	@Override
	public String toString() {
		return name().toLowerCase(Locale.ROOT);
	}

}
