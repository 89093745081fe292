package io.rpcnet.internal.codec.stream;

import io.netty.buffer.ByteBuf;
import tools.jackson.core.exc.StreamReadException;

/**
 * Limits the number of tags before a CBOR value. Jackson 3.1 has no limit and takes
 * quadratic time: a payload of one megabyte blocks a thread for ten seconds.
 *
 * @see "RFC 8949, section 3"
 */
public final class CborTags {

	static final int MAX_TAGS = 16;

	private static final int MAJOR_BYTES = 2;

	private static final int MAJOR_TEXT = 3;

	private static final int MAJOR_TAG = 6;

	private CborTags() {
	}

	/**
	 * Reject a payload that has too many tags before one value. The parser rejects what
	 * is not CBOR.
	 * @param data the payload, whose reader index does not move
	 * @throws StreamReadException if a value has more than {@value #MAX_TAGS} tags
	 */
	public static void requireFew(ByteBuf data) {
		int tags = 0;
		int end = data.writerIndex();
		// One loop finds every head: the elements of an array follow its own
		for (long index = data.readerIndex(); index < end;) {
			int head = data.getUnsignedByte((int) index);
			int major = head >> 5;
			tags = (major == MAJOR_TAG) ? tags + 1 : 0;
			if (tags > MAX_TAGS) {
				throw new StreamReadException("More than %d tags before one value".formatted(MAX_TAGS));
			}
			index = next(data, (int) index, head & 0x1F, major == MAJOR_BYTES || major == MAJOR_TEXT, end);
		}
	}

	private static long next(ByteBuf data, int index, int low, boolean string, int end) {
		if (low < 24 || low == 31) {
			return index + 1L + ((string && low != 31) ? low : 0);
		}
		int size = 1 << (low - 24);
		if (low > 27 || end - index <= size) {
			return end;
		}
		long length = 0;
		for (int i = 1; string && i <= size; i++) {
			length = length << Byte.SIZE | data.getUnsignedByte(index + i);
		}
		return (length < 0 || length > end) ? end : index + 1L + size + length;
	}

}
