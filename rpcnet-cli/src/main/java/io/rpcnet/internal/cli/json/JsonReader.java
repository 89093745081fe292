package io.rpcnet.internal.cli.json;

import java.io.Reader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.exc.UnexpectedEndOfInputException;
import tools.jackson.core.json.JsonFactory;

/**
 * Reads JSON from nodes and users, strictly as in RFC 8259.
 */
public final class JsonReader {

	/** As deep as nodes read, and shallow enough for the stack. */
	private static final int MAX_DEPTH = 500;

	private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9]\\d*)(\\.\\d+)?([eE][+-]?\\d+)?");

	// Names are not cached and numbers are not converted, so their length costs no more
	// than that of the input
	private static final JsonFactory FACTORY = JsonFactory.builder()
		.disable(TokenStreamFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
		.streamReadConstraints(StreamReadConstraints.builder()
			.maxNestingDepth(MAX_DEPTH)
			.maxNameLength(Integer.MAX_VALUE)
			.maxNumberLength(Integer.MAX_VALUE)
			.maxStringLength(Integer.MAX_VALUE)
			.build())
		.build();

	private final JsonParser parser;

	private final boolean uniqueKeys;

	/** The line of the previous value if that is a literal outside of any array. */
	private int literalLine;

	private JsonReader(JsonParser parser, boolean uniqueKeys) {
		this.parser = parser;
		this.uniqueKeys = uniqueKeys;
	}

	/**
	 * Read a string that is one value. Of duplicate keys, the last one counts.
	 * @throws JsonException if it is not one value
	 */
	public static Json read(String text) {
		return read(text, false);
	}

	/**
	 * Read a string that is one value without duplicate keys.
	 * @throws JsonException if it is not
	 */
	public static Json readUnique(String text) {
		return read(text, true);
	}

	private static Json read(String text, boolean uniqueKeys) {
		try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), text)) {
			JsonReader reader = new JsonReader(parser, uniqueKeys);
			Json value = reader.next();
			if (value == null) {
				throw new JsonException("it is empty");
			}
			reader.expectEnd();
			return value;
		}
	}

	/**
	 * Create a reader for a sequence of values without duplicate keys.
	 */
	public static JsonReader of(Reader text) {
		return new JsonReader(FACTORY.createParser(ObjectReadContext.empty(), text), true);
	}

	/**
	 * Return whether a string is a JSON number.
	 */
	public static boolean isNumber(String text) {
		return NUMBER.matcher(text).matches();
	}

	/**
	 * Skip the bracket with which the input starts, so that {@link #next()} returns the
	 * items of the array.
	 */
	public void enterArray() {
		parse(this.parser::nextToken);
	}

	/**
	 * Read the next value, without waiting for the one after it.
	 * @return null at the end of the input, or of the array that was entered
	 */
	public @Nullable Json next() {
		JsonToken token = parse(this.parser::nextToken);
		if (token == null || token == JsonToken.END_ARRAY) {
			return null;
		}
		// "1 500" is not meant as two numbers
		int line = this.parser.currentTokenLocation().getLineNr();
		if (line == this.literalLine) {
			throw atToken("unexpected value");
		}
		Json value = parse(this::value);
		this.literalLine = (value instanceof Json.Literal && this.parser.streamReadContext().inRoot()) ? line : 0;
		return value;
	}

	public void expectEnd() {
		if (parse(this.parser::nextToken) != null) {
			throw atToken("unexpected value");
		}
	}

	private Json value() {
		return switch (this.parser.currentToken()) {
			case START_OBJECT -> object();
			case START_ARRAY -> array();
			case VALUE_STRING -> Json.of(this.parser.getString());
			case VALUE_NULL -> Json.NULL;
			default -> Json.literal(this.parser.getString());
		};
	}

	private Json object() {
		Map<String, Json> fields = new LinkedHashMap<>();
		while (this.parser.nextToken() != JsonToken.END_OBJECT) {
			String name = this.parser.currentName();
			if (this.uniqueKeys && fields.containsKey(name)) {
				throw atToken("duplicate key '%s'".formatted(name));
			}
			this.parser.nextToken();
			fields.put(name, value());
		}
		return Json.object(fields);
	}

	private Json array() {
		List<Json> items = new ArrayList<>();
		while (this.parser.nextToken() != JsonToken.END_ARRAY) {
			items.add(value());
		}
		return Json.of(items);
	}

	private <T extends @Nullable Object> T parse(Supplier<T> step) {
		try {
			return step.get();
		}
		catch (StreamConstraintsException ex) {
			throw new JsonException("nested more than " + MAX_DEPTH + " levels deep");
		}
		catch (UnexpectedEndOfInputException ex) {
			throw new JsonException("unexpected end of input");
		}
		catch (StreamReadException ex) {
			// The rest of the message is about Jackson's settings
			String problem = ex.getOriginalMessage().split(": ")[0];
			throw at(ex.getLocation(), Character.toLowerCase(problem.charAt(0)) + problem.substring(1));
		}
	}

	private JsonException atToken(String problem) {
		return at(this.parser.currentTokenLocation(), problem);
	}

	private static JsonException at(TokenStreamLocation location, String problem) {
		String line = (location.getLineNr() == 1) ? "position " : "line " + location.getLineNr() + ", column ";
		return new JsonException(Printable.text(problem) + " at " + line + location.getColumnNr());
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
