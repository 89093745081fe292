package io.rpcnet.internal.codec;

import java.util.TimeZone;
import java.util.function.Supplier;

/**
 * Lets the sender and the receiver of a value have different default time zones.
 */
public final class TimeZones {

	private TimeZones() {
	}

	public static <T> T in(String zone, Supplier<T> action) {
		TimeZone original = TimeZone.getDefault();
		TimeZone.setDefault(TimeZone.getTimeZone(zone));
		try {
			return action.get();
		}
		finally {
			TimeZone.setDefault(original);
		}
	}

}
