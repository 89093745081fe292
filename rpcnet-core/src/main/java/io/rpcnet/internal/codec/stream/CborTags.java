package io.rpcnet.internal.codec.stream;

import java.util.Arrays;

import io.netty.buffer.ByteBuf;
import tools.jackson.core.exc.StreamReadException;

/**
 * Checks the tags of a CBOR payload. Jackson ignores a tag that it does not support, even
 * if the tag changes the meaning of its value. It also has no limit for the tags before a
 * value, and takes quadratic time: a payload of one megabyte blocks a thread for ten
 * seconds.
 *
 * @see "RFC 8949, section 3, and IANA's registry of CBOR tags"
 */
public final class CborTags {

	/** Marks a sorted set or map that has a comparator. "RPC" in ASCII. */
	public static final int COMPARATOR = 0x525043;

	static final int EPOCH_SECONDS = 1;

	static final int STRING_REFERENCE = 25;

	static final int UUID = 37;

	static final int EPOCH_DAYS = 100;

	/** The tags that the parser reads. 2 to 4 are big numbers, and 256 belongs to 25. */
	private static final long[] READ = { EPOCH_SECONDS, 2, 3, 4, STRING_REFERENCE, UUID, EPOCH_DAYS, 256, COMPARATOR };

	/**
	 * The tags whose value means the same without them: kinds of text (0, 32 to 36, 1004)
	 * and of bytes (21 to 24, 64, 68, 72), sets and maps (258, 259), and marks (28,
	 * 55799).
	 */
	private static final long[] IGNORED = { 0, 21, 22, 23, 24, 28, 32, 33, 34, 35, 36, 64, 68, 72, 258, 259, 1004,
			55799 };

	private static final int MAX_TAGS = 16;

	private static final int MAJOR_BYTES = 2;

	private static final int MAJOR_TEXT = 3;

	private static final int MAJOR_TAG = 6;

	private static final int MAJOR_FLOAT = 7;

	private CborTags() {
	}

	/**
	 * Check the tags of a payload. The parser rejects what is not CBOR.
	 * @param data the payload, whose reader index does not move
	 * @throws StreamReadException if a tag is not supported, or a value has more than
	 * {@value #MAX_TAGS} tags
	 */
	public static void check(ByteBuf data) {
		int tags = 0;
		long tag = 0;
		int end = data.writerIndex();
		// One loop finds every head: the elements of an array follow its own
		for (int index = data.readerIndex(); index < end;) {
			int major = data.getUnsignedByte(index) >> 5;
			int low = data.getUnsignedByte(index++) & 0x1F;
			int size = (low < 24 || low == 31) ? 0 : 1 << (low - 24);
			if (size > Long.BYTES || size > end - index) {
				return;
			}
			// Jackson forgets these tags before a big number
			if (tags > 0 && (tag == EPOCH_SECONDS || tag == EPOCH_DAYS) && major >= MAJOR_BYTES
					&& major != MAJOR_FLOAT) {
				throw new UnsupportedTagException("the CBOR tag %d must precede an integer or a float".formatted(tag));
			}
			tags = (major == MAJOR_TAG) ? tags + 1 : 0;
			if (tags > 0) {
				tag = argument(data, index, low, size);
				check(tag, tags);
			}
			long length = (major == MAJOR_BYTES || major == MAJOR_TEXT) ? argument(data, index, low, size) : 0;
			index += size;
			index = (length < 0 || length > end - index) ? end : index + (int) length;
		}
	}

	private static void check(long tag, int count) {
		if (count > MAX_TAGS) {
			throw new UnsupportedTagException("a value has more than %d CBOR tags".formatted(MAX_TAGS));
		}
		if (Arrays.binarySearch(READ, tag) < 0 && Arrays.binarySearch(IGNORED, tag) < 0) {
			throw new UnsupportedTagException(
					"the CBOR tag %s is not supported. Send the value as a plain number, string, array or map"
						.formatted(Long.toUnsignedString(tag)));
		}
	}

	private static long argument(ByteBuf data, int index, int low, int size) {
		long argument = (low < 24) ? low : 0;
		for (int i = 0; i < size; i++) {
			argument = argument << Byte.SIZE | data.getUnsignedByte(index + i);
		}
		return argument;
	}

	/** Unlike the messages of Jackson, its message is meant for the sender. */
	public static final class UnsupportedTagException extends StreamReadException {

		private static final long serialVersionUID = 1L;

		private UnsupportedTagException(String reason) {
			super(reason);
		}

	}

}
