package io.rpcnet.internal.cli.input;

import java.io.BufferedReader;
import java.io.FilterReader;
import java.io.IOException;
import java.io.Reader;
import java.util.Objects;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.exc.JacksonIOException;

import io.rpcnet.internal.cli.json.Json;
import io.rpcnet.internal.cli.json.JsonReader;
import io.rpcnet.internal.cli.schema.InvalidValueException;
import io.rpcnet.internal.cli.schema.Schema;
import io.rpcnet.internal.cli.schema.Schema.Kind;

/**
 * Reads the items of a channel one at a time: from a JSON array, from a sequence of JSON
 * values, or from lines. The input may be several concatenated files, each with a
 * byte-order mark.
 */
public final class ItemReader {

	private static final Set<Kind> ONE_PER_LINE = Set.of(Kind.STRING, Kind.INTEGER, Kind.NUMBER, Kind.BOOLEAN);

	private static final int MAX_LOOKAHEAD = 4096;

	private final Source source;

	private final BufferedReader text;

	private final JsonReader json;

	private final Schema type;

	private Position position = Position.START;

	private int lookahead;

	public ItemReader(Source source, Schema type) {
		this.source = source;
		this.text = new BufferedReader(source.reader());
		this.json = JsonReader.of(new WithoutMarks(this.text));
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
				case IN_LINES -> nextLine(name);
				case IN_JSON -> nextValue();
			};
		}
		catch (JsonReader.JsonException ex) {
			throw new InvalidValueException("%s is not valid JSON: %s".formatted(this.source.name(), ex.getMessage()));
		}
		catch (JacksonIOException ex) {
			throw this.source.unreadable(Objects.requireNonNull(ex.getCause()));
		}
		catch (IOException ex) {
			throw this.source.unreadable(ex);
		}
	}

	private @Nullable Json first(String name) throws IOException {
		this.text.mark(MAX_LOOKAHEAD + 1);
		boolean array = startsWithArrayOfItems();
		this.text.reset();
		if (array) {
			this.json.enterArray();
		}
		this.position = (!array && ONE_PER_LINE.contains(this.type.kind())) ? Position.IN_LINES : Position.IN_JSON;
		return next(name);
	}

	/**
	 * An array contains the items unless it can be an item itself.
	 */
	private boolean startsWithArrayOfItems() throws IOException {
		for (Schema innermost = this.type; lookAhead() == '['; innermost = innermost.item()) {
			if (innermost.kind() != Kind.LIST) {
				// A line of text such as "[INFO] Started" is not an array
				return (this.type.kind() == Kind.STRING) ? "\"]".indexOf(lookAhead()) >= 0
						: innermost.kind() != Kind.ANY;
			}
		}
		return false;
	}

	/**
	 * Return the next character that is not white space, or -1.
	 */
	private int lookAhead() throws IOException {
		while (this.lookahead++ < MAX_LOOKAHEAD) {
			int next = this.text.read();
			if (" \t\r\n".indexOf(next) < 0 && next != TextReader.BYTE_ORDER_MARK) {
				return next;
			}
		}
		return -1;
	}

	private @Nullable Json nextValue() {
		Json value = this.json.next();
		if (value == null) {
			this.json.expectEnd();
		}
		return value;
	}

	private @Nullable Json nextLine(String name) throws IOException {
		for (String line = this.text.readLine(); line != null; line = this.text.readLine()) {
			String data = Source.withoutMark(line);
			if (!data.isBlank()) {
				return Words.readData(data, this.type, name);
			}
		}
		return null;
	}

	private enum Position {

		START, IN_LINES, IN_JSON

	}

	/**
	 * Replaces the byte-order marks between JSON values with spaces.
	 */
	private static final class WithoutMarks extends FilterReader {

		private boolean quoted;

		private boolean escaped;

		private WithoutMarks(Reader json) {
			super(json);
		}

		@Override
		public int read(char[] target, int offset, int length) throws IOException {
			int count = super.read(target, offset, length);
			for (int i = offset; i < offset + count; i++) {
				char next = target[i];
				target[i] = (next == TextReader.BYTE_ORDER_MARK && !this.quoted) ? ' ' : next;
				this.quoted ^= next == '"' && !this.escaped;
				this.escaped = next == '\\' && !this.escaped;
			}
			return count;
		}

	}

}
