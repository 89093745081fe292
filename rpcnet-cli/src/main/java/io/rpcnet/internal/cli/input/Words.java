package io.rpcnet.internal.cli.input;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.cli.json.Json;
import io.rpcnet.internal.cli.json.JsonReader;
import io.rpcnet.internal.cli.schema.InvalidValueException;
import io.rpcnet.internal.cli.schema.Schema;
import io.rpcnet.internal.cli.schema.Schema.Kind;

/**
 * Converts command-line arguments and lines of text to values of a type. In all methods,
 * {@code path} is the name of the value in messages.
 */
public final class Words {

	private Words() {
	}

	/**
	 * Read a value. Strings need no quotes, and objects are JSON.
	 */
	public static Json read(String word, Schema type, String path) {
		if (type.kind() != Kind.LIST || isNull(word, type)) {
			return readSingle(word, type, path);
		}
		// A word that is not an array is the only item
		return (word.startsWith("[") || type.item().kind() == Kind.LIST) ? parse(word, path)
				: Json.of(List.of(readSingle(word, type.item(), path)));
	}

	/**
	 * Read all words that were given for one value. Only a list can have several.
	 */
	static Json readAll(List<String> words, Schema type, String path) {
		if (words.size() == 1) {
			return read(words.get(0), type, path);
		}
		if (type.kind() != Kind.LIST) {
			throw InvalidValueException.givenTwice(path);
		}
		List<Json> items = new ArrayList<>();
		for (String word : words) {
			Json part = word.equals("null") ? Json.of(List.of(read(word, type.item(), path))) : read(word, type, path);
			if (!(part instanceof Json.Items)) {
				throw InvalidValueException.mismatch(part, type, path);
			}
			items.addAll(part.items());
		}
		return Json.of(items);
	}

	/**
	 * Read data: JSON, or text without quotes where a string is expected.
	 */
	public static Json readData(String data, Schema type, String path) {
		if (type.kind() == Kind.STRING && !data.stripLeading().startsWith("\"")) {
			return read(type.isFreeText() ? data : data.strip(), type, path);
		}
		return (type.isFreeText() && !type.isBytes()) ? parseOrSuggestQuotes(data, path) : parse(data, path);
	}

	private static Json readSingle(String word, Schema type, String path) {
		Json constant = type.constant(word);
		if (constant != null) {
			return constant;
		}
		if (isNull(word, type)) {
			return Json.NULL;
		}
		Json value = type.constants().isEmpty() ? convert(word, type, path) : null;
		if (value == null) {
			throw InvalidValueException.mismatch(Json.of(word), type, path);
		}
		return value;
	}

	private static @Nullable Json convert(String word, Schema type, String path) {
		return switch (type.kind()) {
			case STRING -> Json.of(type.isBytes() ? Base64.getEncoder().encodeToString(bytes(word)) : word);
			case INTEGER -> JsonReader.isNumber(word) ? Json.literal(word) : null;
			case NUMBER -> JsonReader.isNumber(word) ? Json.literal(word)
					: List.of("NaN", "Infinity", "-Infinity").contains(word) ? Json.of(word) : null;
			case BOOLEAN -> (word.equals("true") || word.equals("false")) ? Json.literal(word) : null;
			case LIST, OBJECT -> startsLikeJson(word) ? parse(word, path) : null;
			case SEALED -> (startsLikeJson(word) || isJson(word)) ? parse(word, path) : null;
			case ANY -> isJson(word) ? parse(word, path)
					: isMeantAsJson(word) ? parseOrSuggestQuotes(word, path) : Json.of(word);
		};
	}

	/**
	 * Where {@code null} is also a valid string, it is null only for an optional value.
	 */
	private static boolean isNull(String word, Schema type) {
		if (!word.equals("null")) {
			return false;
		}
		boolean text = ((type.kind() == Kind.LIST) ? type.item() : type).isFreeText();
		return !text || (type.isOptional() && type.isNullable());
	}

	private static byte[] bytes(String word) {
		return word.startsWith("@") ? Source.file(word.substring(1)).bytes() : word.getBytes(StandardCharsets.UTF_8);
	}

	public static boolean startsLikeJson(String word) {
		String start = word.stripLeading();
		return start.startsWith("{") || start.startsWith("[");
	}

	// Text such as "[INFO] started" is not a mistake
	private static boolean isMeantAsJson(String word) {
		return startsLikeJson(word) && !word.matches("(?s)\\s*\\[\\p{L}.*");
	}

	public static boolean isJson(String word) {
		try {
			JsonReader.read(word);
			return true;
		}
		catch (JsonReader.JsonException ex) {
			return false;
		}
	}

	public static Json parse(String text, String path) {
		try {
			return JsonReader.readUnique(text);
		}
		catch (JsonReader.JsonException ex) {
			throw new InvalidValueException("%s is not valid JSON: %s".formatted(path, ex.getMessage()));
		}
	}

	private static Json parseOrSuggestQuotes(String text, String path) {
		try {
			return parse(text, path);
		}
		catch (InvalidValueException ex) {
			throw ex.withQuotingHint(text);
		}
	}

	/**
	 * Reject a command-line argument in which the JVM has replaced undecodable bytes.
	 */
	public static void requireDecoded(String word) {
		if (word.indexOf('\uFFFD') >= 0) {
			throw new InvalidValueException("an argument has bytes that could not be decoded; "
					+ "use a UTF-8 terminal and locale, or pass the data in a file with -d @FILE");
		}
	}

}
