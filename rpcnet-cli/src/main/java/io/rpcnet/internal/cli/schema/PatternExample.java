package io.rpcnet.internal.cli.schema;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

import org.jspecify.annotations.Nullable;

/**
 * Creates a string that matches a simple regular expression: characters, classes, groups,
 * alternatives and quantifiers. The expression as a whole is never run, because it comes
 * from the network and could backtrack for hours.
 */
final class PatternExample {

	private static final int MAX_LENGTH = 300;

	private static final String CANDIDATES = "aA1bcdefghijklmnopqrstuvwxyzBCDEFGHIJKLMNOPQRSTUVWXYZ023456789"
			+ " _.,:;/+*#@!?$%&()[]{}<>|^~'\"\\=-";

	/** An expression that matches one character. */
	private static final Pattern CHARACTER = Pattern
		.compile("\\[(?:\\\\.|[^\\]\\\\])++]|\\\\[pP]\\{\\w++}|\\\\.|[^\\[\\\\]");

	private static final Pattern QUANTIFIER = Pattern.compile("(?:([*+?])|\\{(\\d{1,3})(,(\\d{1,9})?)?})[?+]?");

	private final String pattern;

	private int position;

	/** How many characters open quantifiers should add to the shortest match. */
	private int padding;

	private PatternExample(String pattern, int padding) {
		this.pattern = pattern;
		this.padding = padding;
	}

	/**
	 * Return an example, or null if the expression is empty or not supported.
	 */
	static @Nullable String of(String pattern, int minLength) {
		if (pattern.isEmpty() || pattern.length() > MAX_LENGTH) {
			return null;
		}
		String shortest = new PatternExample(pattern, 0).alternatives();
		int missing = (shortest != null) ? Math.max(1, minLength) - shortest.length() : 0;
		return (missing > 0) ? new PatternExample(pattern, missing).alternatives() : shortest;
	}

	private @Nullable String alternatives() {
		String first = sequence();
		while (first != null && skip("|")) {
			if (sequence() == null) {
				return null;
			}
		}
		return first;
	}

	private @Nullable String sequence() {
		StringBuilder text = new StringBuilder();
		while (this.position < this.pattern.length() && "|)".indexOf(this.pattern.charAt(this.position)) < 0) {
			String part = part();
			if (part == null || text.append(part.repeat(repetitions(part))).length() > MAX_LENGTH) {
				return null;
			}
		}
		return text.toString();
	}

	private @Nullable String part() {
		if (skip("^") || skip("$")) {
			return "";
		}
		if (skip("(?:") || skip("(")) {
			String group = alternatives();
			return skip(")") ? group : null;
		}
		Matcher character = consume(CHARACTER);
		if (character == null) {
			return null;
		}
		try {
			Matcher candidate = Pattern.compile(character.group()).matcher(CANDIDATES);
			return candidate.find() ? candidate.group() : null;
		}
		catch (PatternSyntaxException ex) {
			return null;
		}
	}

	private int repetitions(String part) {
		Matcher quantifier = consume(QUANTIFIER);
		if (quantifier == null) {
			return 1;
		}
		String sign = quantifier.group(1);
		int least = (sign != null) ? (sign.equals("+") ? 1 : 0) : Integer.parseInt(quantifier.group(2));
		boolean open = (sign != null) ? !sign.equals("?") : ",".equals(quantifier.group(3));
		String upper = quantifier.group(4);
		int most = open ? MAX_LENGTH : (upper != null) ? Integer.parseInt(upper) : (sign != null) ? 1 : least;
		int added = part.isEmpty() ? 0 : Math.max(0, Math.min(most - least, this.padding / part.length()));
		this.padding -= added * part.length();
		return least + added;
	}

	private boolean skip(String expected) {
		boolean found = this.pattern.startsWith(expected, this.position);
		this.position += found ? expected.length() : 0;
		return found;
	}

	private @Nullable Matcher consume(Pattern syntax) {
		Matcher matcher = syntax.matcher(this.pattern).region(this.position, this.pattern.length());
		if (!matcher.lookingAt()) {
			return null;
		}
		this.position = matcher.end();
		return matcher;
	}

}
