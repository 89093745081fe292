package io.rpcnet.internal.wire;

import io.netty.buffer.ByteBuf;

/**
 * How a request carries its arguments. The form depends on the number of parameters, so a
 * server needs it to read a call from a caller whose contract has fewer or more.
 */
public enum ArgumentForm {

	/** The request does not specify it, as from older nodes and other RSocket clients. */
	UNKNOWN('?'),

	/** As the server's catalog describes the method. */
	DESCRIBED('d'),

	/** There are no arguments. */
	NONE('0'),

	/** The payload is the only argument. */
	VALUE('1'),

	/** The payload is the only argument, as raw bytes. */
	BYTES('b'),

	/** The payload is an array of the arguments. */
	ARRAY('n');

	static final int TAG_BYTES = 3;

	private static final ArgumentForm[] ALL = values();

	private final char code;

	ArgumentForm(char code) {
		this.code = code;
	}

	/**
	 * Return the form of a method without a stream parameter.
	 * @param raw whether its first parameter is sent as raw bytes if it is the only one
	 */
	public static ArgumentForm of(int parameters, boolean raw) {
		return (parameters == 0) ? NONE : (parameters > 1) ? ARRAY : raw ? BYTES : VALUE;
	}

	static ArgumentForm ofCode(byte code) {
		for (ArgumentForm form : ALL) {
			if (form.code == code) {
				return form;
			}
		}
		return UNKNOWN;
	}

	void writeTag(ByteBuf out) {
		out.writeByte(TAG_BYTES).writeByte('a').writeByte('=').writeByte(this.code);
	}

}
