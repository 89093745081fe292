package io.rpcnet.internal.cli.terminal;

import java.time.Duration;

import org.springframework.boot.convert.DurationStyle;

/**
 * Parses the durations of options.
 */
public final class Durations {

	/** The wire protocol sends a timeout as 32 bits of milliseconds. */
	private static final Duration MAX = Duration.ofDays(24);

	private Durations() {
	}

	/**
	 * Parse a duration as in Spring Boot's properties, such as {@code 500ms} or
	 * {@code PT1M30S}, or a number of seconds, which may have a fraction.
	 * @param option the name of the option, for messages
	 */
	public static Duration parse(String option, String text) {
		try {
			Duration duration = DurationStyle.detectAndParse(text.matches("[\\d.]+") ? "PT" + text + "S" : text);
			if (duration.compareTo(MAX) <= 0 && duration.compareTo(Duration.ofMillis(1)) >= 0) {
				return duration;
			}
		}
		catch (IllegalArgumentException ex) {
			// Reported below
		}
		throw new UsageException("%s needs a duration from 1ms to %dh, such as 500ms, 5s or 2m, not '%s'"
			.formatted(option, MAX.toHours(), text));
	}

}
