package io.rpcnet.internal.cbor;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;

/**
 * Writes CBOR into an array that grows. The bytes are the same as those of Jackson's
 * generator.
 *
 * @see "RFC 8949, section 3"
 */
public final class CborOutput {

	static final int MAX_DEPTH = 32;

	static final int UNSIGNED = 0x00;

	static final int NEGATIVE = 0x20;

	static final int BYTES = 0x40;

	public static final int TEXT = 0x60;

	public static final int ARRAY = 0x80;

	public static final int MAP = 0xA0;

	public static final int INDEFINITE = 0x1F;

	static final int FALSE = 0xF4;

	static final int TRUE = 0xF5;

	static final int NULL = 0xF6;

	static final int FLOAT = 0xFA;

	static final int DOUBLE = 0xFB;

	public static final int BREAK = 0xFF;

	private static final int MAX_SIZE = 1 << 30;

	static final int LONGEST_HEAD = 9;

	static final VarHandle SHORTS = view(short[].class);

	static final VarHandle INTS = view(int[].class);

	static final VarHandle LONGS = view(long[].class);

	private byte[] array;

	private int size;

	private int depth;

	public CborOutput(int capacity) {
		this.array = new byte[capacity];
	}

	private static VarHandle view(Class<?> type) {
		return MethodHandles.byteArrayViewVarHandle(type, ByteOrder.BIG_ENDIAN);
	}

	public ByteBuf toBuffer() {
		return Unpooled.wrappedBuffer(this.array).writerIndex(this.size);
	}

	void enter() {
		UnusualCborException.require(++this.depth <= MAX_DEPTH);
	}

	void leave() {
		this.depth--;
	}

	public void writeByte(int value) {
		reserve(1);
		this.array[this.size++] = (byte) value;
	}

	public void writeEncoded(byte[] bytes) {
		reserve(bytes.length);
		System.arraycopy(bytes, 0, this.array, this.size, bytes.length);
		this.size += bytes.length;
	}

	public void writeInteger(long value) {
		if (value >= 0) {
			writeHead(UNSIGNED, value);
		}
		else {
			writeHead(NEGATIVE, ~value);
		}
	}

	void writeFloat(float value) {
		reserve(1 + Float.BYTES);
		this.array[this.size] = (byte) FLOAT;
		INTS.set(this.array, this.size + 1, Float.floatToRawIntBits(value));
		this.size += 1 + Float.BYTES;
	}

	void writeDouble(double value) {
		reserve(1 + Double.BYTES);
		this.array[this.size] = (byte) DOUBLE;
		LONGS.set(this.array, this.size + 1, Double.doubleToRawLongBits(value));
		this.size += 1 + Double.BYTES;
	}

	void writeBoolean(boolean value) {
		writeByte(value ? TRUE : FALSE);
	}

	void writeBytes(byte[] value) {
		writeHead(BYTES, value.length);
		writeEncoded(value);
	}

	public void writeHead(int major, long argument) {
		reserve(LONGEST_HEAD);
		if (argument < 24) {
			this.array[this.size++] = (byte) (major + argument);
		}
		else {
			writeLongHead(major, argument);
		}
	}

	private void writeLongHead(int major, long argument) {
		int at = this.size + 1;
		if (argument <= 0xFF) {
			this.array[at] = (byte) argument;
			end(major + 24, at + 1);
		}
		else if (argument <= 0xFFFF) {
			SHORTS.set(this.array, at, (short) argument);
			end(major + 25, at + Short.BYTES);
		}
		else if (argument <= 0xFFFF_FFFFL) {
			INTS.set(this.array, at, (int) argument);
			end(major + 26, at + Integer.BYTES);
		}
		else {
			LONGS.set(this.array, at, argument);
			end(major + 27, at + Long.BYTES);
		}
	}

	private void end(int first, int end) {
		this.array[this.size] = (byte) first;
		this.size = end;
	}

	void writeText(String text) {
		int start = this.size;
		int length = text.length();
		reserve((long) LONGEST_HEAD + length);
		writeHead(TEXT, length);
		int at = this.size;
		for (int i = 0; i < length; i++) {
			char character = text.charAt(i);
			if (character >= 0x80) {
				this.size = start;
				writeWideText(text);
				return;
			}
			this.array[at++] = (byte) character;
		}
		this.size = at;
	}

	private void writeWideText(String text) {
		int utf8 = requireSize(Integer.toUnsignedLong(ByteBufUtil.utf8Bytes(text)));
		writeHead(TEXT, utf8);
		reserve(utf8);
		int at = this.size;
		for (int i = 0; i < text.length(); i++) {
			int point = text.codePointAt(i);
			// Jackson replaces half of a surrogate pair
			UnusualCborException.require(point < Character.MIN_SURROGATE || point > Character.MAX_SURROGATE);
			at = writeUtf8(point, at);
			i += Character.charCount(point) - 1;
		}
		this.size = at;
	}

	private int writeUtf8(int point, int index) {
		int at = index;
		if (point < 0x80) {
			this.array[at++] = (byte) point;
			return at;
		}
		if (point < 0x800) {
			this.array[at++] = (byte) (0xC0 | point >> 6);
		}
		else {
			if (point < 0x10000) {
				this.array[at++] = (byte) (0xE0 | point >> 12);
			}
			else {
				this.array[at++] = (byte) (0xF0 | point >> 18);
				this.array[at++] = (byte) (0x80 | point >> 12 & 0x3F);
			}
			this.array[at++] = (byte) (0x80 | point >> 6 & 0x3F);
		}
		this.array[at++] = (byte) (0x80 | point & 0x3F);
		return at;
	}

	private void reserve(long bytes) {
		if (this.array.length - this.size < bytes) {
			int needed = requireSize(this.size + bytes);
			this.array = Arrays.copyOf(this.array, Math.max(needed, Math.min(MAX_SIZE, 2 * this.array.length)));
		}
	}

	private static int requireSize(long size) {
		UnusualCborException.require(size <= MAX_SIZE);
		return (int) size;
	}

}
