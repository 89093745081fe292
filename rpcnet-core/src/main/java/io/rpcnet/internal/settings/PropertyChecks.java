package io.rpcnet.internal.settings;

import java.time.Duration;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.util.unit.DataSize;

/**
 * Rejects invalid values of configuration properties. Each method takes the full name of
 * the property, and throws {@link InvalidConfigurationPropertyValueException}.
 */
public final class PropertyChecks {

	private PropertyChecks() {
	}

	/**
	 * Reject a value unless it is valid.
	 * @param reason what is expected, as a sentence
	 */
	public static void require(boolean valid, String name, @Nullable Object value, String reason) {
		if (!valid) {
			throw new InvalidConfigurationPropertyValueException(name, value, reason);
		}
	}

	/** Return a duration that must be longer than zero. */
	public static Duration positive(Duration duration, String name) {
		require(duration.compareTo(Duration.ZERO) > 0, name, duration, "It must be longer than zero.");
		return duration;
	}

	/** Return a number that must be at least 1. */
	public static int positive(int number, String name) {
		require(number > 0, name, number, "It must be at least 1.");
		return number;
	}

	/** Return the bytes of a size that must be from 1 KiB to a limit. */
	public static int bytes(DataSize size, String name, int largest) {
		require(size.toBytes() >= 1024 && size.toBytes() <= largest, name, size,
				"It must be from 1024B to %sB.".formatted(largest));
		return (int) size.toBytes();
	}

}
