package io.rpcnet.internal.codec.jackson.time;

import java.time.ZoneOffset;
import java.util.Calendar;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.TimeZone;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.util.StdDateFormat;

/**
 * The parts of an ISO 8601 text that Jackson drops when it reads a {@link Date}. Jackson
 * still handles the other parts: unlike {@code java.time}, it uses the Julian calendar
 * before 1582, as {@code Date} does.
 *
 * @param nanos the fraction of the second
 * @param offset the offset from UTC in milliseconds, zero if the text has none
 * @param isInstant whether the text ends with {@code Z} or {@code -00:00}, and so has no
 * local offset
 */
record TimeText(int nanos, int offset, boolean isInstant) {

	private static final Pattern ISO = Pattern.compile("[+-]?\\d{4,}-\\d\\d-\\d\\d"
			+ "(?:T\\d\\d:\\d\\d(?::\\d\\d)?(?:\\.(\\d{1,9}))?(Z|[+-](?:0\\d|1[0-7])(?::?[0-5]\\d)?)?)?");

	private static final int MILLIS_PER_MINUTE = 60_000;

	private static final int NANOS_PER_MILLI = 1_000_000;

	/**
	 * Parse a string.
	 * @return its parts, or null if it has another format
	 */
	static @Nullable TimeText parse(String text) {
		Matcher parts = ISO.matcher(text.trim());
		if (!parts.matches()) {
			return null;
		}
		String fraction = parts.group(1);
		String offset = parts.group(2);
		return new TimeText((fraction != null) ? Integer.parseInt(fraction + "0".repeat(9 - fraction.length())) : 0,
				(offset != null) ? ZoneOffset.of(offset).getTotalSeconds() * 1000 : 0,
				"Z".equals(offset) || "-00:00".equals(offset));
	}

	/**
	 * Write an instant with the offset of a time zone, which is {@code +00:00} for UTC.
	 */
	static String withOffset(long millis, TimeZone zone) {
		int offset = offset(zone, millis);
		return local(millis + offset) + ((offset != 0) ? ZoneOffset.ofTotalSeconds(offset / 1000).getId() : "+00:00");
	}

	/**
	 * Write an instant in UTC, with 3, 6 or 9 digits for the fraction of the second.
	 */
	static String withNanos(long millis, int nanos) {
		int rest = nanos % NANOS_PER_MILLI;
		int digits = (rest == 0) ? 0 : (rest % 1000 == 0) ? 3 : 6;
		return local(millis) + Integer.toString(NANOS_PER_MILLI + rest).substring(1, 1 + digits) + "Z";
	}

	private static String local(long millis) {
		String text = StdDateFormat.instance.clone().format(new Date(millis));
		return text.substring(0, text.length() - "Z".length());
	}

	// Some historical offsets have seconds, which Jackson cannot read. Rounding up keeps
	// midnight on its day
	private static int offset(TimeZone zone, long millis) {
		return -Math.floorDiv(-zone.getOffset(millis), MILLIS_PER_MINUTE) * MILLIS_PER_MINUTE;
	}

	/**
	 * Return the instant at which the default time zone has the date and time that
	 * another instant has at the given offset.
	 */
	static long atSameLocalTime(long millis, int offset) {
		TimeZone zone = TimeZone.getDefault();
		if (offset(zone, millis) == offset) {
			return millis;
		}
		Calendar sent = new GregorianCalendar(TimeZone.getTimeZone("UTC"));
		sent.setTimeInMillis(millis + offset);
		Calendar local = new GregorianCalendar(zone);
		local.clear();
		for (int field : new int[] { Calendar.ERA, Calendar.YEAR, Calendar.MONTH, Calendar.DAY_OF_MONTH,
				Calendar.HOUR_OF_DAY, Calendar.MINUTE, Calendar.SECOND, Calendar.MILLISECOND }) {
			local.set(field, sent.get(field));
		}
		return local.getTimeInMillis();
	}

	TimeZone zone() {
		return TimeZone.getTimeZone(ZoneOffset.ofTotalSeconds(this.offset / 1000));
	}

}
