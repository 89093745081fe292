package io.rpcnet.internal.cli.json;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Reads JSON from nodes and users, strictly as in RFC 8259.
 */
public final class JsonReader {

	/** As deep as Jackson reads, and shallow enough for the stack. */
	private static final int MAX_DEPTH = 500;

	private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9]\\d*)(\\.\\d+)?([eE][+-]?\\d+)?");

	private final TextCursor text;

	private final boolean uniqueKeys;

	private JsonReader(TextCursor text, boolean uniqueKeys) {
		this.text = text;
		this.uniqueKeys = uniqueKeys;
	}

	/**
	 * Read a string that is one value. Of duplicate keys, the last one counts.
	 * @throws JsonException if it is not one value
	 */
	public static Json read(String text) {
		return new JsonReader(new TextCursor(text), false).onlyValue();
	}

	/**
	 * Read a string that is one value without duplicate keys.
	 * @throws JsonException if it is not
	 */
	public static Json readUnique(String text) {
		return of(new TextCursor(text)).onlyValue();
	}

	/**
	 * Create a reader for a sequence of values without duplicate keys.
	 */
	public static JsonReader of(TextCursor text) {
		return new JsonReader(text, true);
	}

	private Json onlyValue() {
		Json value = value();
		expectEnd();
		return value;
	}

	/**
	 * Read the next value, without waiting for the one after it.
	 */
	public Json value() {
		return value(0);
	}

	/**
	 * Skip white space, and return the next character or {@link TextCursor#END}.
	 */
	public int next() {
		while (isWhiteSpace(this.text.peek())) {
			this.text.take();
		}
		return this.text.peek();
	}

	public static boolean isWhiteSpace(int character) {
		return character == ' ' || character == '\t' || character == '\n' || character == '\r';
	}

	/**
	 * Consume the next character if it is the expected one.
	 */
	public boolean skip(char expected) {
		boolean found = next() == expected;
		if (found) {
			this.text.take();
		}
		return found;
	}

	public void expect(char expected) {
		if (!skip(expected)) {
			throw unexpected();
		}
	}

	public void expectEnd() {
		if (next() != TextCursor.END) {
			throw unexpected();
		}
	}

	private Json value(int depth) {
		if (depth > MAX_DEPTH) {
			throw new JsonException("nested more than " + MAX_DEPTH + " levels deep");
		}
		return switch (next()) {
			case '{' -> object(depth);
			case '[' -> array(depth);
			case '"' -> Json.of(string());
			default -> literal();
		};
	}

	private Json object(int depth) {
		Map<String, Json> fields = new LinkedHashMap<>();
		expect('{');
		if (!skip('}')) {
			do {
				String name = string();
				if (this.uniqueKeys && fields.containsKey(name)) {
					throw new JsonException("duplicate key '%s' at %s".formatted(name, this.text.location()));
				}
				expect(':');
				fields.put(name, value(depth + 1));
			}
			while (skip(','));
			expect('}');
		}
		return Json.object(fields);
	}

	private Json array(int depth) {
		List<Json> items = new ArrayList<>();
		expect('[');
		if (!skip(']')) {
			do {
				items.add(value(depth + 1));
			}
			while (skip(','));
			expect(']');
		}
		return new Json.Items(items);
	}

	private String string() {
		expect('"');
		StringBuilder string = new StringBuilder();
		while (true) {
			if (this.text.peek() < ' ') {
				throw unexpected();
			}
			char next = this.text.take();
			if (next == '"') {
				return string.toString();
			}
			string.append((next == '\\') ? escaped() : next);
		}
	}

	private char escaped() {
		if (this.text.peek() == 'u') {
			this.text.take();
			return (char) ((hex() << 12) | (hex() << 8) | (hex() << 4) | hex());
		}
		int index = "\"\\/bfnrt".indexOf(this.text.peek());
		if (index < 0) {
			throw unexpected();
		}
		this.text.take();
		return "\"\\/\b\f\n\r\t".charAt(index);
	}

	private int hex() {
		if (!HexFormat.isHexDigit(this.text.peek())) {
			throw unexpected();
		}
		return HexFormat.fromHexDigit(this.text.take());
	}

	private Json literal() {
		StringBuilder characters = new StringBuilder();
		while (isPartOfLiteral(this.text.peek(characters.length()))) {
			characters.append((char) this.text.peek(characters.length()));
		}
		String literal = characters.toString();
		if (!isLiteral(literal)) {
			throw unexpected();
		}
		for (int i = 0; i < literal.length(); i++) {
			this.text.take();
		}
		return literal.equals("null") ? Json.NULL : Json.literal(literal);
	}

	private static boolean isPartOfLiteral(int next) {
		return (next >= '0' && next <= '9') || (next >= 'a' && next <= 'z') || next == '-' || next == '+' || next == '.'
				|| next == 'E';
	}

	private static boolean isLiteral(String text) {
		return text.equals("true") || text.equals("false") || text.equals("null") || isNumber(text);
	}

	/**
	 * Return whether a string is a JSON number.
	 */
	public static boolean isNumber(String text) {
		return NUMBER.matcher(text).matches();
	}

	private JsonException unexpected() {
		int next = this.text.peek();
		return new JsonException(
				(next == TextCursor.END) ? "unexpected end of input" : "unexpected character at %s: '%s'"
					.formatted(this.text.location(), Printable.text(String.valueOf((char) next))));
	}

	/**
	 * Input that is not JSON. The message states why, as the second half of a sentence.
	 */
	public static final class JsonException extends RuntimeException {

		private static final long serialVersionUID = 1L;

		private JsonException(String message) {
			super(message);
		}

	}

}
