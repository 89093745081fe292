package io.rpcnet.internal.codec.stream;

import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.io.IOContext;
import tools.jackson.core.sym.ByteQuadsCanonicalizer;

/**
 * Reads a large payload, and needs only one copy of a long string to create it. Jackson
 * needs three, because it collects characters of two bytes, and then fills a builder.
 *
 * @see "RFC 8949, sections 3 and 3.2.3"
 */
public class LongTextCborParser extends ExtendedCborParser {

	private static final int EMPTY_TEXT = 0x60;

	private static final int LENGTH_IN_ONE_BYTE = 0x78;

	private static final int LENGTH_IN_FOUR_BYTES = 0x7A;

	private static final int LENGTH_IN_EIGHT_BYTES = 0x7B;

	private static final int CHUNKED = 0x7F;

	private static final int BREAK = 0xFF;

	private static final int PIECE = 8 * 1024;

	private @Nullable Pieces pieces;

	/** Whether each character of the current string has had one byte. */
	private boolean ascii;

	LongTextCborParser(ObjectReadContext context, IOContext io, int features, int cborFeatures,
			ByteQuadsCanonicalizer names, InputStream in) {
		super(context, io, features, cborFeatures, names, in, io.allocReadIOBuffer(), 0, 0);
	}

	/** Return whether the current token is an unread string that this class decodes. */
	public boolean isAtLongText() {
		// Jackson must remember a string to which later ones may refer
		return this._tokenIncomplete && this._stringRefs.empty()
				&& (this._typeByte == LENGTH_IN_FOUR_BYTES || this._typeByte == CHUNKED);
	}

	/** Skip a {@link #isAtLongText() long string}, and return whether it is ASCII. */
	public boolean skipLongText() {
		read((piece) -> {
		});
		return this.ascii;
	}

	// An array of characters would be another copy
	@Override
	public boolean hasStringCharacters() {
		return this._sharedString == null && super.hasStringCharacters();
	}

	@Override
	protected void _finishToken() {
		if (isAtLongText()) {
			_finishTextToken(this._typeByte);
		}
		else {
			super._finishToken();
		}
	}

	@Override
	protected String _finishTextToken(int head) {
		if (!isAtLongText()) {
			return super._finishTextToken(head);
		}
		List<String> parts = new ArrayList<>();
		read((piece) -> parts.add(piece.toString()));
		this._sharedString = String.join("", parts);
		return this._sharedString;
	}

	private void read(Consumer<CharBuffer> consumer) {
		this._tokenIncomplete = false;
		this.ascii = true;
		if (this.pieces == null) {
			this.pieces = new Pieces();
		}
		Pieces pieces = this.pieces;
		pieces.consumer = consumer;
		if (this._typeByte == CHUNKED) {
			for (int head = nextByte(); head != BREAK; head = nextByte()) {
				readChunk(head, pieces);
			}
		}
		else {
			readChunk(this._typeByte, pieces);
		}
		pieces.decode(true);
	}

	private void readChunk(int head, Pieces pieces) {
		long rest = length(head);
		while (rest > 0) {
			int count = (int) Math.min(rest, Math.min(buffered(), pieces.bytes.remaining()));
			pieces.bytes.put(this._inputBuffer, this._inputPtr, count);
			this._inputPtr += count;
			rest -= count;
			if (!pieces.bytes.hasRemaining()) {
				pieces.decode(false);
			}
		}
	}

	private long length(int head) {
		if (head < EMPTY_TEXT || head > LENGTH_IN_EIGHT_BYTES) {
			throw _constructReadException("A chunk of a string is not a string of a definite length");
		}
		if (head < LENGTH_IN_ONE_BYTE) {
			return head - EMPTY_TEXT;
		}
		long length = 0;
		for (int i = 0; i < 1 << (head - LENGTH_IN_ONE_BYTE); i++) {
			length = (length << Byte.SIZE) | nextByte();
		}
		// The length is unsigned
		return (length >= 0) ? length : Long.MAX_VALUE;
	}

	private int nextByte() {
		buffered();
		return Byte.toUnsignedInt(this._inputBuffer[this._inputPtr++]);
	}

	/** Fill the input buffer if it is empty, and return how many bytes it has. */
	private int buffered() {
		if (this._inputPtr >= this._inputEnd) {
			loadMoreGuaranteed();
		}
		return this._inputEnd - this._inputPtr;
	}

	private final class Pieces {

		private final CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();

		private final ByteBuffer bytes = ByteBuffer.allocate(PIECE);

		private final CharBuffer chars = CharBuffer.allocate(PIECE);

		private Consumer<CharBuffer> consumer = CharBuffer::clear;

		private void decode(boolean last) {
			if (this.decoder.reset().decode(this.bytes.flip(), this.chars.clear(), last).isError()) {
				throw _constructReadException("Invalid UTF-8 in a string");
			}
			LongTextCborParser.this.ascii &= this.bytes.position() == this.chars.position();
			this.bytes.compact();
			this.consumer.accept(this.chars.flip());
		}

	}

}
