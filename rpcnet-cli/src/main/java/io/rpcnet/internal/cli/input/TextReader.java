package io.rpcnet.internal.cli.input;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;

import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.reader.UnicodeReader;

/**
 * Reads UTF-8, or UTF-16 with a byte-order mark, and fails for other encodings. It
 * returns characters as soon as they arrive, including the mark.
 */
final class TextReader extends Reader {

	static final char BYTE_ORDER_MARK = '\uFEFF';

	private static final int MAX_MARK_BYTES = 3;

	private final InputStream stream;

	private @Nullable Reader decoder;

	/** A terminal reports Ctrl-D once, and would then wait for more input. */
	private boolean ended;

	TextReader(InputStream stream) {
		this.stream = new BufferedInputStream(stream);
	}

	@Override
	public int read(char[] target, int offset, int length) throws IOException {
		if (this.decoder == null) {
			this.decoder = new InputStreamReader(this.stream, encoding().newDecoder());
			this.ended = this.stream.available() == 0;
		}
		int count = this.ended ? -1 : this.decoder.read(target, offset, length);
		if (count < 0) {
			close();
		}
		for (int i = 0; i < count; i++) {
			if (target[offset + i] == 0) {
				throw new IOException("it contains NUL characters, as do UTF-16 without a byte-order mark, UTF-32 "
						+ "and binary data; save it as UTF-8");
			}
		}
		return count;
	}

	// UnicodeReader itself holds back a short first line until more input arrives
	private Charset encoding() throws IOException {
		this.stream.mark(MAX_MARK_BYTES);
		UnicodeReader reader = new UnicodeReader(this.stream);
		reader.read(new char[0]);
		this.stream.reset();
		return Charset.forName(reader.getEncoding());
	}

	@Override
	public void close() throws IOException {
		this.ended = true;
		this.stream.close();
	}

}
