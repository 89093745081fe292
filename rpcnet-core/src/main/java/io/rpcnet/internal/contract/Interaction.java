package io.rpcnet.internal.contract;

import java.util.Locale;

/**
 * The interaction model of RSocket that a method uses.
 */
public enum Interaction {

	/** One request payload and no response, not even for a failure. */
	FIRE_AND_FORGET,

	/** One request payload and at most one response payload. */
	REQUEST_RESPONSE,

	/** One request payload and any number of response payloads. */
	REQUEST_STREAM,

	/** Any number of request and response payloads. */
	REQUEST_CHANNEL;

	@Override
	public String toString() {
		return name().toLowerCase(Locale.ROOT).replace('_', '-');
	}

}
