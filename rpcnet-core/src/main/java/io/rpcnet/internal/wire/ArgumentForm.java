package io.rpcnet.internal.wire;

import io.netty.buffer.ByteBuf;

/**
 * How a request carries its arguments. The form depends on the number of parameters, so a
 * server needs it to read a call from a caller whose contract has fewer or more.
 */
public enum ArgumentForm {

	/** The request does not specify it, as from other RSocket clients. */
	UNKNOWN('?'),

	/** As the server's catalog describes the method. */
	DESCRIBED('d'),

	/** There are no arguments. */
	NONE('0'),

	/**
	 * There are no arguments, and the payload is the first item of a channel even if it
	 * is empty. It is sent as {@link #NONE}, followed by the tag {@code i}.
	 */
	ITEM('0'),

	/** The payload is the only argument. */
	VALUE('1'),

	/** The payload is the only argument, as raw bytes. */
	BYTES('b'),

	/** The payload is an array of the arguments. */
	ARRAY('n');

	static final int TAG_BYTES = 3;

	static final char ITEM_TAG = 'i';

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

	/** Return whether the request states that it has no arguments. */
	public boolean isWithoutArguments() {
		return this == NONE || this == ITEM;
	}

	/** Return the number of bytes that {@link #writeTags} writes. */
	int tagsLength() {
		return 1 + TAG_BYTES + ((this == ITEM) ? 2 : 0);
	}

	void writeTags(ByteBuf out) {
		out.writeByte(TAG_BYTES).writeByte('a').writeByte('=').writeByte(this.code);
		if (this == ITEM) {
			out.writeByte(1).writeByte(ITEM_TAG);
		}
	}

}
