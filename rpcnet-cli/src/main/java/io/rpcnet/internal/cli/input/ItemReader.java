package io.rpcnet.internal.cli.input;

import java.io.UncheckedIOException;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.cli.json.Json;
import io.rpcnet.internal.cli.json.JsonReader;
import io.rpcnet.internal.cli.json.TextCursor;
import io.rpcnet.internal.cli.schema.InvalidValueException;
import io.rpcnet.internal.cli.schema.Schema;
import io.rpcnet.internal.cli.schema.Schema.Kind;

/**
 * Reads the items of a channel one at a time: from a JSON array, from a sequence of JSON
 * values, or, for strings, from lines.
 */
public final class ItemReader {

	private static final char BYTE_ORDER_MARK = '\uFEFF';

	private static final int MAX_LOOKAHEAD = 4096;

	private final Source source;

	private final TextCursor text;

	private final JsonReader json;

	private final Schema type;

	private Position position = Position.START;

	public ItemReader(Source source, Schema type) {
		this.source = source;
		this.text = new TextCursor(source.reader());
		this.json = JsonReader.of(this.text);
		this.type = type;
	}

	/**
	 * Wait for the next item.
	 * @param name the name of the item in messages
	 * @return the item, or null after the last one
	 */
	public @Nullable Json next(String name) {
		try {
			return switch (this.position) {
				case START -> first(name);
				case IN_ARRAY -> nextInArray(false);
				case IN_SEQUENCE -> (this.type.kind() == Kind.STRING) ? nextLine(name) : nextValue();
			};
		}
		catch (JsonReader.JsonException ex) {
			throw new InvalidValueException("%s is not valid JSON: %s".formatted(this.source.name(), ex.getMessage()));
		}
		catch (UncheckedIOException ex) {
			throw this.source.unreadable(Objects.requireNonNull(ex.getCause()));
		}
	}

	private @Nullable Json first(String name) {
		if (startsWithArrayOfItems()) {
			this.position = Position.IN_ARRAY;
			this.json.expect('[');
			return nextInArray(true);
		}
		this.position = Position.IN_SEQUENCE;
		return next(name);
	}

	/**
	 * An array contains the items unless it can be an item itself.
	 */
	private boolean startsWithArrayOfItems() {
		int offset = skipWhiteSpace(0);
		Schema innermost = this.type;
		while (this.text.peek(offset) == '[' && offset < MAX_LOOKAHEAD) {
			if (innermost.kind() != Kind.LIST) {
				// A line of text such as "[INFO] Started" is not an array
				return (this.type.kind() == Kind.STRING)
						? "\"]".indexOf(this.text.peek(skipWhiteSpace(offset + 1))) >= 0 : innermost.kind() != Kind.ANY;
			}
			innermost = innermost.item();
			offset = skipWhiteSpace(offset + 1);
		}
		return false;
	}

	private int skipWhiteSpace(int from) {
		int offset = from;
		while (offset < MAX_LOOKAHEAD && JsonReader.isWhiteSpace(this.text.peek(offset))) {
			offset++;
		}
		return offset;
	}

	private @Nullable Json nextInArray(boolean first) {
		if (this.json.skip(']')) {
			this.json.expectEnd();
			this.position = Position.IN_SEQUENCE;
			return null;
		}
		if (!first) {
			this.json.expect(',');
		}
		return this.json.value();
	}

	private @Nullable Json nextValue() {
		// Each of several concatenated files may start with the mark
		this.json.skip(BYTE_ORDER_MARK);
		if (this.json.next() == TextCursor.END) {
			return null;
		}
		Json value = this.json.value();
		// Neither "1,5" nor "1 500" is meant as two numbers
		while (value instanceof Json.Literal && !isLineEnd(this.text.peek())) {
			if (!JsonReader.isWhiteSpace(this.text.peek())) {
				this.json.expectEnd();
			}
			this.text.take();
		}
		return value;
	}

	private @Nullable Json nextLine(String name) {
		while (this.text.peek() != TextCursor.END) {
			if (this.text.peek() == BYTE_ORDER_MARK) {
				this.text.take();
			}
			StringBuilder line = new StringBuilder();
			while (!isLineEnd(this.text.peek())) {
				line.append(this.text.take());
			}
			if (this.text.peek() != TextCursor.END) {
				this.text.take();
			}
			if (!line.toString().isBlank()) {
				return Words.readData(line.toString(), this.type, name);
			}
		}
		return null;
	}

	private static boolean isLineEnd(int character) {
		return character == '\n' || character == '\r' || character == TextCursor.END;
	}

	private enum Position {

		START, IN_ARRAY, IN_SEQUENCE

	}

}
