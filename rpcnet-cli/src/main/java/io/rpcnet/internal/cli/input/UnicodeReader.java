package io.rpcnet.internal.cli.input;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;

import org.jspecify.annotations.Nullable;

/**
 * Decodes UTF-8 or UTF-16, with or without a byte-order mark, and fails for other
 * encodings. It returns characters as soon as they arrive.
 *
 * @see "RFC 4627, section 3"
 */
public final class UnicodeReader extends Reader {

	private static final int BUFFER_SIZE = 8192;

	private final InputStream stream;

	private final ByteBuffer bytes = ByteBuffer.allocate(BUFFER_SIZE).flip();

	private final CharBuffer characters = CharBuffer.allocate(BUFFER_SIZE).flip();

	private @Nullable CharsetDecoder decoder;

	private boolean ended;

	private long line = 1;

	public UnicodeReader(InputStream stream) {
		this.stream = stream;
	}

	@Override
	public int read(char[] target, int offset, int length) throws IOException {
		if (this.decoder == null) {
			this.decoder = detectEncoding().newDecoder();
		}
		while (!this.characters.hasRemaining()) {
			decode(this.decoder);
			if (!this.characters.hasRemaining() && !fill()) {
				if (this.bytes.hasRemaining()) {
					throw malformed(this.decoder.charset());
				}
				return -1;
			}
		}
		int count = Math.min(length, this.characters.remaining());
		this.characters.get(target, offset, count);
		return count;
	}

	private Charset detectEncoding() throws IOException {
		if (startsWith(0xFF, 0xFE, 0, 0) || startsWith(0, 0) || (at(1) == 0 && at(2) == 0 && at(3) == 0)) {
			throw new IOException("it is UTF-32 or binary data; save it as UTF-8");
		}
		if (startsWith(0xFF, 0xFE) || startsWith(0xFE, 0xFF)) {
			return StandardCharsets.UTF_16;
		}
		if (startsWith(0xEF, 0xBB, 0xBF)) {
			this.bytes.position(3);
			return StandardCharsets.UTF_8;
		}
		if (at(0) == 0 && at(2) <= 0) {
			return StandardCharsets.UTF_16BE;
		}
		return (at(1) == 0 && at(3) <= 0) ? StandardCharsets.UTF_16LE : StandardCharsets.UTF_8;
	}

	private boolean startsWith(int... prefix) throws IOException {
		for (int i = 0; i < prefix.length; i++) {
			if (at(i) != prefix[i]) {
				return false;
			}
		}
		return true;
	}

	/**
	 * Return one of the first bytes, or -1 if the input is shorter.
	 */
	private int at(int index) throws IOException {
		while (this.bytes.limit() <= index) {
			if (!fill()) {
				return -1;
			}
		}
		return Byte.toUnsignedInt(this.bytes.get(index));
	}

	private void decode(CharsetDecoder decoder) throws IOException {
		boolean malformed = decoder.decode(this.bytes, this.characters.clear(), false).isError();
		this.characters.flip();
		for (int i = 0; i < this.characters.limit(); i++) {
			this.line += (this.characters.get(i) == '\n') ? 1 : 0;
		}
		if (malformed) {
			throw malformed(decoder.charset());
		}
	}

	private IOException malformed(Charset charset) {
		String guess = charset.equals(StandardCharsets.UTF_8) ? ", as in windows-1252 or binary data" : "";
		return new IOException("line %d is not valid %s (byte 0x%02X%s); save it as UTF-8".formatted(this.line, charset,
				this.bytes.get(this.bytes.position()), guess));
	}

	private boolean fill() throws IOException {
		// A terminal reports Ctrl-D once, and would then wait for more input
		if (this.ended) {
			return false;
		}
		this.bytes.compact();
		int count = this.stream.read(this.bytes.array(), this.bytes.position(), this.bytes.remaining());
		this.bytes.position(this.bytes.position() + Math.max(0, count)).flip();
		if (count < 0) {
			close();
		}
		return !this.ended;
	}

	@Override
	public void close() throws IOException {
		this.ended = true;
		this.stream.close();
	}

}
