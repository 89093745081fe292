package io.rpcnet.internal.http.openapi;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * Translates a regular expression of Java into one that means the same in JSON Schema,
 * which uses those of JavaScript, with or without the Unicode flag.
 */
final class OpenApiPatterns {

	/** The classes that differ in JavaScript or are missing there, without brackets. */
	private static final Map<String, String> CLASSES = Map.of("\\s", " \\t\\n\\x0B\\f\\r", "\\p{Space}",
			" \\t\\n\\x0B\\f\\r", "\\p{Lower}", "a-z", "\\p{Upper}", "A-Z", "\\p{Alpha}", "a-zA-Z", "\\p{Digit}", "0-9",
			"\\p{Alnum}", "a-zA-Z0-9", "\\p{XDigit}", "0-9a-fA-F", "\\p{ASCII}", "\\x00-\\x7F", "\\p{Print}",
			"\\x20-\\x7E");

	private static final String ESCAPE = "\\\\(?:p\\{\\w+\\}|x\\p{XDigit}{2}|u[0-9a-cA-CeEfF]\\p{XDigit}{3}|.)";

	private static final Pattern OUTSIDE = Pattern
		.compile(ESCAPE + "|\\(\\?(?:<?[=!]|.)|\\[\\^?\\]?|(?:[*+?]|\\{\\d+(?:,\\d*)?\\})[?+]?|.", Pattern.DOTALL);

	private static final Pattern INSIDE = Pattern.compile(ESCAPE + "|&&|.", Pattern.DOTALL);

	private static final Pattern SAME_ESCAPE = Pattern.compile("\\\\(?:[dDwWtnrf^$\\\\.*+?()\\[\\]{}|/]|[xu]\\w{2,})");

	private static final Pattern UNSUPPORTED = Pattern.compile("\\(\\?[^:=!]|\\[\\^?\\]|.+\\+|&&", Pattern.DOTALL);

	private final StringBuilder translated = new StringBuilder();

	private boolean inClass;

	private String previous = "";

	private OpenApiPatterns() {
	}

	/** Return the translation, or null if there is none. */
	static @Nullable String translate(String java) {
		OpenApiPatterns pattern = new OpenApiPatterns();
		Matcher tokens = OUTSIDE.matcher(java);
		while (tokens.find()) {
			String token = pattern.translateToken(tokens.group());
			if (token == null) {
				return null;
			}
			pattern.translated.append(token);
			pattern.previous = tokens.group();
			tokens.usePattern(pattern.inClass ? INSIDE : OUTSIDE);
		}
		return pattern.translated.toString();
	}

	private @Nullable String translateToken(String token) {
		if (token.startsWith("\\")) {
			return translateEscape(token);
		}
		if (Character.isSurrogate(token.charAt(0)) || UNSUPPORTED.matcher(token).matches()
				|| (this.inClass && token.equals("["))) {
			return null;
		}
		if (!this.inClass) {
			this.inClass = token.startsWith("[");
			return (token.equals("]") || token.equals("}")) ? "\\" + token : token;
		}
		this.inClass = !token.equals("]");
		// A dash after a class of characters begins no range
		boolean afterClass = CLASSES.containsKey(this.previous) || this.previous.matches("\\\\[dDwW]");
		return (token.equals("-") && afterClass) ? "\\-" : token;
	}

	private @Nullable String translateEscape(String token) {
		String members = CLASSES.get(token);
		if (members != null) {
			return this.inClass ? members : "[" + members + "]";
		}
		if (token.equals("\\S") && !this.inClass) {
			return "[^" + CLASSES.get("\\s") + "]";
		}
		if (SAME_ESCAPE.matcher(token).matches() || (this.inClass && token.equals("\\-"))) {
			return token;
		}
		return token.matches("\\\\[\\p{Punct} ]") ? token.substring(1) : null;
	}

}
