package io.rpcnet.internal.cli.schema;

import java.util.Collection;
import java.util.function.Function;
import java.util.stream.Collectors;

import io.rpcnet.internal.cli.json.Json;

/**
 * Parts of messages, each limited in length.
 */
final class Messages {

	private static final int MAX_LENGTH = 100;

	private static final int MAX_LISTED = 40;

	private Messages() {
	}

	static String mismatch(Json value, Schema type, String path) {
		String expected = type.constants().isEmpty() ? TypeNames.of(type)
				: "one of " + list(type.constants(), (constant) -> shorten(constant.text()));
		String form = switch (type.kind()) {
			case OBJECT, SEALED -> " (a JSON object)";
			case LIST -> " (a JSON array)";
			default -> type.keyword("examples").items().isEmpty() ? ""
					: " such as " + quote(type.keyword("examples").items().get(0));
		};
		return "%s must be %s%s, not %s".formatted(path, expected, form, quote(value));
	}

	static String quote(Json value) {
		return (value instanceof Json.Text) ? "'" + shorten(value.text()) + "'" : shorten(value.toString());
	}

	static String shorten(String text) {
		return (text.length() > MAX_LENGTH) ? text.substring(0, MAX_LENGTH) + "..." : text;
	}

	static <T> String list(Collection<T> items, Function<T, String> text) {
		return items.stream()
			.limit(MAX_LISTED)
			.map(text)
			.collect(Collectors.joining(", ", "", (items.size() > MAX_LISTED) ? ", ..." : ""));
	}

}
