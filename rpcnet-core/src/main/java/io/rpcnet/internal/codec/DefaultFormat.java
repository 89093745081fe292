package io.rpcnet.internal.codec;

import io.rpcnet.codec.PayloadCodec;

/**
 * A format that is present by default. Unlike an application's {@link PayloadCodec}, it
 * can be called at any time and by many threads at once.
 */
interface DefaultFormat extends PayloadCodec {

	/**
	 * Return this format for payloads of which more is known.
	 * @param names what messages call the payloads
	 */
	default DefaultFormat with(PayloadNames names) {
		return this;
	}

	/**
	 * Do what takes time and is not needed at startup: load what the first payload may
	 * need, and check the types of payloads for content that would be lost.
	 */
	default void prepare() {
	}

}
