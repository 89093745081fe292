package io.rpcnet.internal.cli.terminal;

import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the durations of options.
 */
public final class Durations {

	private static final Pattern PART = Pattern.compile("\\G([0-9]{1,9}(?:\\.[0-9]{1,9})?)(ms|s|m|h|$)");

	/** The wire protocol sends a timeout as 32 bits of milliseconds. */
	private static final Duration MAX = Duration.ofDays(24);

	private Durations() {
	}

	/**
	 * Parse a duration such as {@code 500ms}, {@code 1.5s} or {@code 1m30s}, or a number
	 * of seconds.
	 * @param option the name of the option, for messages
	 */
	public static Duration parse(String option, String text) {
		Matcher part = PART.matcher(text);
		Duration total = Duration.ZERO;
		int end = 0;
		// Only a single number may omit its unit: 1h30 is ambiguous
		while (part.find() && (end == 0 || !part.group(2).isEmpty())) {
			total = total.plusMillis(Math.round(Double.parseDouble(part.group(1)) * millis(part.group(2))));
			end = part.end();
		}
		if (end < text.length() || total.isZero() || total.compareTo(MAX) > 0) {
			throw new UsageException("%s needs a duration from 1ms to %dh, such as 500ms, 5s or 2m, not '%s'"
				.formatted(option, MAX.toHours(), text));
		}
		return total;
	}

	private static long millis(String unit) {
		return switch (unit) {
			case "ms" -> 1;
			case "m" -> 60_000;
			case "h" -> 3_600_000;
			default -> 1000;
		};
	}

}
