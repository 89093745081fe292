package io.rpcnet.internal.cli.terminal;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;

import io.rpcnet.internal.cli.connection.CallFailedException;
import io.rpcnet.internal.cli.json.Json;

/**
 * Reads times from nodes, and writes them for people.
 */
public final class Times {

	private Times() {
	}

	/**
	 * Read a time.
	 * @throws CallFailedException if the value is none
	 */
	public static Instant read(Json value) {
		String text = value.text();
		try {
			// Years of more than four digits begin with a sign, and are too much for sums
			if (!text.startsWith("+") && !text.startsWith("-")) {
				return Instant.parse(text);
			}
		}
		catch (DateTimeException ex) {
			// Same as for such years
		}
		throw new CallFailedException("INTERNAL", "The node sent '%s' instead of a timestamp.".formatted(text),
				"The node may run a newer RpcNet version than this CLI.");
	}

	/**
	 * Return a time in its largest unit, as {@code 14 min}.
	 */
	public static String describe(Duration time) {
		if (time.toDays() > 1) {
			return time.toDays() + " days";
		}
		if (time.toHours() > 1) {
			return time.toHours() + " h";
		}
		return (time.toMinutes() > 1) ? time.toMinutes() + " min" : Math.max(0, time.toSeconds()) + " s";
	}

}
