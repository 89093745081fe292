package io.rpcnet.internal.cbor;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;

/**
 * Reads CBOR in the forms that {@link CborOutput} writes, and in no others.
 * <p>
 * Any peer may have sent the bytes. An announced length is accepted only if that many
 * bytes follow. If anything is not as expected, Jackson reads the payload from the start.
 *
 * @see "RFC 8949, section 3"
 */
public final class CborInput {

	private static final char REPLACEMENT = '\uFFFD';

	private static final int MAX_COPIED_BYTES = 1024 * 1024;

	private final byte[] array;

	private final int end;

	private int index;

	private int depth;

	public CborInput(ByteBuf data) {
		this.array = data.hasArray() ? data.array() : ByteBufUtil.getBytes(data);
		this.index = data.hasArray() ? data.arrayOffset() + data.readerIndex() : 0;
		this.end = this.index + data.readableBytes();
	}

	/** Return whether a buffer has an array, or is small enough to be copied into one. */
	static boolean canRead(ByteBuf data) {
		return data.hasArray() || data.readableBytes() <= MAX_COPIED_BYTES;
	}

	int readable() {
		return this.end - this.index;
	}

	public void requireEnd() {
		UnusualCborException.require(this.index == this.end);
	}

	void enter() {
		UnusualCborException.require(++this.depth <= CborOutput.MAX_DEPTH);
	}

	void leave() {
		this.depth--;
	}

	boolean skip(int single) {
		if (this.index < this.end && this.array[this.index] == (byte) single) {
			this.index++;
			return true;
		}
		return false;
	}

	boolean skipNull() {
		return skip(CborOutput.NULL);
	}

	boolean skip(byte[] encoded) {
		int length = encoded.length;
		if (length > readable() || !Arrays.equals(this.array, this.index, this.index + length, encoded, 0, length)) {
			return false;
		}
		this.index += length;
		return true;
	}

	void require(byte[] encoded) {
		UnusualCborException.require(skip(encoded));
	}

	public long readInteger(long min, long max) {
		int head = readHead();
		long argument = readArgument(head);
		int major = head & 0xE0;
		long value = (major == CborOutput.UNSIGNED) ? argument : ~argument;
		UnusualCborException.require(major <= CborOutput.NEGATIVE && value >= min && value <= max);
		return value;
	}

	float readFloat() {
		UnusualCborException.require(readHead() == CborOutput.FLOAT);
		return Float.intBitsToFloat((int) CborOutput.INTS.get(this.array, advance(Float.BYTES)));
	}

	double readDouble() {
		UnusualCborException.require(readHead() == CborOutput.DOUBLE);
		return Double.longBitsToDouble((long) CborOutput.LONGS.get(this.array, advance(Double.BYTES)));
	}

	boolean readBoolean() {
		int head = readHead();
		UnusualCborException.require(head == CborOutput.TRUE || head == CborOutput.FALSE);
		return head == CborOutput.TRUE;
	}

	byte[] readBytes() {
		int length = readLength(CborOutput.BYTES);
		int start = advance(length);
		return Arrays.copyOfRange(this.array, start, start + length);
	}

	public String readText() {
		return readText(readLength(CborOutput.TEXT));
	}

	/**
	 * Read the key of a map entry.
	 * @param longest the maximum length in bytes
	 */
	String readKey(int longest) {
		int length = readLength(CborOutput.TEXT);
		UnusualCborException.require(length <= longest);
		return readText(length);
	}

	private String readText(int length) {
		String text = new String(this.array, advance(length), length, StandardCharsets.UTF_8);
		// Invalid UTF-8 becomes this character. Jackson knows whether it was sent
		UnusualCborException.require(text.indexOf(REPLACEMENT) < 0);
		return text;
	}

	/**
	 * Read the head of an array or a map.
	 * @param major {@link CborOutput#ARRAY} or {@link CborOutput#MAP}
	 * @return how many elements or entries follow, at most the number of remaining bytes,
	 * or -1 if a break ends them
	 */
	public int readCount(int major) {
		return skip(major + CborOutput.INDEFINITE) ? -1 : readLength(major);
	}

	/**
	 * Skip the end of an array or a map if this is the end.
	 * @param count the result of {@link #readCount}
	 * @param read how many elements or entries have been read
	 * @return whether it was the end
	 */
	public boolean skipEnd(int count, int read) {
		return (count < 0) ? skip(CborOutput.BREAK) : read >= count;
	}

	private int readLength(int major) {
		int head = readHead();
		UnusualCborException.require((head & 0xE0) == major);
		long length = readArgument(head);
		UnusualCborException.require(length <= readable());
		return (int) length;
	}

	private int readHead() {
		return this.array[advance(1)] & 0xFF;
	}

	// Never negative: Jackson reads numbers from 2^63 on as another type
	private long readArgument(int head) {
		int low = head & 0x1F;
		if (low < 24) {
			return low;
		}
		UnusualCborException.require(low <= 27);
		long argument = readArgument(low, advance(1 << (low - 24)));
		UnusualCborException.require(argument >= 0);
		return argument;
	}

	private long readArgument(int low, int at) {
		return switch (low) {
			case 24 -> this.array[at] & 0xFF;
			case 25 -> (short) CborOutput.SHORTS.get(this.array, at) & 0xFFFF;
			case 26 -> (int) CborOutput.INTS.get(this.array, at) & 0xFFFF_FFFFL;
			default -> (long) CborOutput.LONGS.get(this.array, at);
		};
	}

	private int advance(int bytes) {
		int at = this.index;
		UnusualCborException.require(bytes <= this.end - at);
		this.index = at + bytes;
		return at;
	}

}
