package io.rpcnet.internal.cli.json;

import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.Arrays;

import org.jspecify.annotations.Nullable;

/**
 * A position in a string or in a stream of characters. It waits for input only when it is
 * asked for a character that has not arrived yet.
 */
public final class TextCursor {

	/** What {@link #peek} returns at the end of the input. */
	public static final int END = -1;

	private static final int BUFFER_SIZE = 8192;

	private @Nullable Reader reader;

	private char[] buffer;

	private int position;

	private int limit;

	private long line = 1;

	private long column = 1;

	public TextCursor(String text) {
		this.buffer = text.toCharArray();
		this.limit = this.buffer.length;
	}

	/**
	 * Create a cursor that reports the reader's failures as {@link UncheckedIOException}.
	 */
	public TextCursor(Reader reader) {
		this.reader = reader;
		this.buffer = new char[BUFFER_SIZE];
	}

	public int peek() {
		return peek(0);
	}

	/**
	 * Return a character ahead of the position without consuming it, or {@link #END}.
	 */
	public int peek(int offset) {
		while (this.position + offset >= this.limit) {
			if (!fill()) {
				return END;
			}
		}
		return this.buffer[this.position + offset];
	}

	/**
	 * Consume the character that {@link #peek()} has returned.
	 */
	public char take() {
		char taken = this.buffer[this.position++];
		this.line += (taken == '\n') ? 1 : 0;
		this.column = (taken == '\n') ? 1 : this.column + 1;
		return taken;
	}

	/**
	 * Describe the position for a message.
	 */
	String location() {
		return (this.line == 1) ? "position " + this.column : "line " + this.line + ", column " + this.column;
	}

	private boolean fill() {
		if (this.reader == null) {
			return false;
		}
		this.limit -= this.position;
		System.arraycopy(this.buffer, this.position, this.buffer, 0, this.limit);
		this.position = 0;
		if (this.limit == this.buffer.length) {
			this.buffer = Arrays.copyOf(this.buffer, 2 * this.limit);
		}
		try {
			int count = this.reader.read(this.buffer, this.limit, this.buffer.length - this.limit);
			if (count < 0) {
				this.reader = null;
				return false;
			}
			this.limit += count;
			return true;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
