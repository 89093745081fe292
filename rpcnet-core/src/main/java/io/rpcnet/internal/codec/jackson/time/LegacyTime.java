package io.rpcnet.internal.codec.jackson.time;

import java.sql.Time;
import java.sql.Timestamp;
import java.util.Calendar;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.TimeZone;

import javax.xml.datatype.DatatypeFactory;
import javax.xml.datatype.XMLGregorianCalendar;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.ext.XMLGregorianCalendarSerializer;
import tools.jackson.databind.ext.sql.JavaSqlDateSerializer;
import tools.jackson.databind.ext.sql.JavaSqlTimeSerializer;
import tools.jackson.databind.ser.jdk.JavaUtilCalendarSerializer;
import tools.jackson.databind.ser.jdk.JavaUtilDateSerializer;

/**
 * The types from before {@code java.time} that hold more than the millisecond in UTC that
 * Jackson sends. Their text denotes the same instant as Jackson's, so any receiver can
 * read it.
 * <p>
 * The {@code java.sql} and {@code java.xml} modules are optional. Their classes are
 * loaded only when they are used.
 */
public enum LegacyTime {

	/**
	 * An instant that stands for a day in the default time zone.
	 */
	SQL_DATE("java.sql.Date") {
		@Override
		String write(Object value) {
			return TimeText.withOffset(((Date) value).getTime(), TimeZone.getDefault());
		}

		// Without an offset, the sender's day is not known
		@Override
		Object read(long millis, TimeText text) {
			return new java.sql.Date(text.isInstant() ? millis : TimeText.atSameLocalTime(millis, text.offset()));
		}
	},

	/**
	 * A time of day. Jackson cannot read a fraction of a second, so none is sent.
	 */
	SQL_TIME("java.sql.Time") {
		@Override
		String write(Object value) {
			return value.toString();
		}

		@Override
		Object read(long millis, TimeText text) {
			return new Time(millis);
		}
	},

	/**
	 * An instant with nanoseconds.
	 */
	SQL_TIMESTAMP("java.sql.Timestamp") {
		@Override
		String write(Object value) {
			Timestamp timestamp = (Timestamp) value;
			return TimeText.withNanos(timestamp.getTime(), timestamp.getNanos());
		}

		@Override
		Object read(long millis, TimeText text) {
			Timestamp timestamp = new Timestamp(millis);
			timestamp.setNanos(text.nanos());
			return timestamp;
		}
	},

	/**
	 * An instant with its own time zone, of which the offset is sent.
	 */
	CALENDAR(Calendar.class.getName()) {
		@Override
		String write(Object value) {
			Calendar calendar = (Calendar) value;
			long millis = calendar.getTimeInMillis();
			return (calendar.getTimeZone().getOffset(millis) != 0) ? TimeText.withOffset(millis, calendar.getTimeZone())
					: TimeText.withNanos(millis, 0);
		}

		@Override
		Object read(long millis, TimeText text) {
			Calendar calendar = new GregorianCalendar(text.zone());
			calendar.setTimeInMillis(millis);
			return calendar;
		}
	},

	/**
	 * A date or time of JAXB, which Jackson sends as a calendar.
	 */
	XML_CALENDAR("javax.xml.datatype.XMLGregorianCalendar") {
		@Override
		String write(Object value) {
			return CALENDAR.write(((XMLGregorianCalendar) value).toGregorianCalendar());
		}

		@Override
		Object read(long millis, TimeText text) {
			return DatatypeFactory.newDefaultInstance()
				.newXMLGregorianCalendar((GregorianCalendar) CALENDAR.read(millis, text));
		}
	};

	private final String className;

	LegacyTime(String className) {
		this.className = className;
	}

	/**
	 * Return the constant for a class or one of its superclasses, or null.
	 */
	public static @Nullable LegacyTime of(Class<?> type) {
		for (LegacyTime time : values()) {
			if (time.className.equals(type.getName())) {
				return time;
			}
		}
		return (type.getSuperclass() != null) ? of(type.getSuperclass()) : null;
	}

	/**
	 * Return the serializer that Jackson has for the type.
	 */
	ValueSerializer<?> standardSerializer() {
		return switch (this) {
			case SQL_DATE -> JavaSqlDateSerializer.instance;
			case SQL_TIME -> JavaSqlTimeSerializer.instance;
			case SQL_TIMESTAMP -> JavaUtilDateSerializer.instance;
			case CALENDAR -> JavaUtilCalendarSerializer.instance;
			case XML_CALENDAR -> new XMLGregorianCalendarSerializer();
		};
	}

	abstract String write(Object value);

	/**
	 * Create a value.
	 * @param millis the instant that Jackson has read from the text
	 */
	abstract Object read(long millis, TimeText text);

}
