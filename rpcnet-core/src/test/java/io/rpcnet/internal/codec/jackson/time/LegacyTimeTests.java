package io.rpcnet.internal.codec.jackson.time;

import java.lang.reflect.Type;
import java.sql.Date;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.Calendar;
import java.util.GregorianCalendar;
import java.util.List;
import java.util.Map;
import java.util.TimeZone;
import java.util.function.Supplier;

import javax.xml.datatype.DatatypeFactory;
import javax.xml.datatype.XMLGregorianCalendar;

import com.fasterxml.jackson.annotation.JsonFormat;
import io.netty.buffer.ByteBuf;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

import io.rpcnet.internal.codec.Format;
import io.rpcnet.internal.codec.TimeZones;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LegacyTime}. A stock mapper acts as a node that does not have it.
 */
class LegacyTimeTests {

	private static final String BERLIN = "Europe/Berlin";

	private static final String NEW_YORK = "America/New_York";

	private static final JsonMapper stock = new JsonMapper();

	// Midnight did not exist in Sao Paulo on that day. Monrovia's offset had seconds
	@ParameterizedTest
	@CsvSource({ "2026-12-24, Europe/Berlin, UTC", "2026-12-24, UTC, America/New_York",
			"2026-07-01, Pacific/Kiritimati, Pacific/Pago_Pago", "2018-11-04, Asia/Kolkata, America/Sao_Paulo",
			"1960-05-05, Africa/Monrovia, UTC", "0001-01-01, Europe/Berlin, UTC", "9999-12-31, UTC, Asia/Tokyo" })
	void dateKeepsItsDayAndStockJacksonReadsItsInstant(String day, String sender, String receiver) {
		Date sent = TimeZones.in(sender, () -> Date.valueOf(day));
		String json = TimeZones.in(sender, () -> Format.JSON.tree(Date.class, sent).toString());
		assertThat(TimeZones.in(receiver, () -> Format.CBOR.decode(Date.class, json).toString())).isEqualTo(day);
		assertThat(TimeZones.in(sender, () -> Format.CBOR.decode(Date.class, json))).isEqualTo(sent);
		assertThat(stock.readValue(json, Date.class)).isEqualTo(sent);
	}

	@ParameterizedTest
	@ValueSource(strings = { "\"2026-12-23T23:00:00.000Z\"", "1798066800000" })
	void dateWithoutTheSendersOffsetKeepsItsInstant(String json) {
		assertThat(TimeZones.in(NEW_YORK, () -> Format.JSON.decode(Date.class, json)))
			.isEqualTo(stock.readValue(json, Date.class));
	}

	@Test
	void dayAloneIsThatDayOfTheReceiver() {
		assertThat(TimeZones.in(NEW_YORK, () -> Format.JSON.decode(Date.class, "\"2026-12-24\"").toString()))
			.isEqualTo("2026-12-24");
	}

	@ParameterizedTest
	@ValueSource(strings = { "2026-12-24T10:00:00.000Z", "2026-12-24T10:00:00.120Z", "2026-12-24T10:00:00.123056Z",
			"1969-12-31T23:59:59.999000001Z" })
	void timestampKeepsItsNanosecondsAndStockJacksonReadsItsMilliseconds(String text) {
		Timestamp sent = Timestamp.from(Instant.parse(text));
		assertThat(Format.JSON.tree(Timestamp.class, sent).asString()).isEqualTo(text);
		assertArrives(Timestamp.class, () -> sent);
		assertThat(stock.convertValue(text, Timestamp.class).getTime()).isEqualTo(sent.getTime());
	}

	@Test
	void calendarKeepsItsOffset() {
		Calendar sent = new GregorianCalendar(TimeZone.getTimeZone("GMT+09:00"));
		assertArrives(Calendar.class, () -> sent);
		assertThat(stock.treeToValue(Format.JSON.tree(Calendar.class, sent), Calendar.class))
			.isEqualByComparingTo(sent);
	}

	@Test
	void xmlDateKeepsItsDay() {
		XMLGregorianCalendar day = DatatypeFactory.newDefaultInstance().newXMLGregorianCalendar("2026-12-24");
		assertThat(TimeZones.in(BERLIN, () -> Format.CBOR.roundTrip(XMLGregorianCalendar.class, day)))
			.hasToString("2026-12-24T00:00:00.000+01:00");
	}

	@Test
	void keysAndElementsArriveLikeValues() {
		assertArrives(Plan.class,
				() -> new Plan(Map.of(Date.valueOf("2026-12-24"), List.of(Time.valueOf("10:00:00"))),
						Map.of(Time.valueOf("00:30:00"), Date.valueOf("2026-12-25")),
						Map.of(Timestamp.from(Instant.ofEpochSecond(5, 6)), 1)));
	}

	@ParameterizedTest
	@EnumSource
	void keysInTheFormsOfStockJacksonAreRead(Format format) {
		String json = "{\"versions\": {\"1970-01-01T00:00:05.000Z\": 1, \"2026-12-24 10:00:00.5\": 2}}";
		assertThat(((Plan) format.decode(Plan.class, json)).versions()).containsOnlyKeys(new Timestamp(5000),
				Timestamp.valueOf("2026-12-24 10:00:00.5"));
	}

	@Test
	void patternForADayKeepsTheDayAndOtherFormatsStayAsTheyAre() {
		Supplier<Object> formatted = () -> new Formatted(Date.valueOf("2026-12-24"), new Date(0), new Date(0));
		assertArrives(Formatted.class, formatted);
		assertThat(TimeZones.in(BERLIN, () -> Format.JSON.tree(Formatted.class, formatted.get())))
			.hasToString("{\"day\":\"24.12.2026\",\"minute\":\"1970-01-01 00:00\",\"number\":0}");
	}

	@Test
	void timeAndTimestampThatIsDeclaredAsDateLoseTheirFraction() {
		assertThat(Format.CBOR.roundTrip(Time.class, new Time(1001))).isEqualTo(new Time(1000));
		assertThat(Format.CBOR.roundTrip(java.util.Date.class, Timestamp.from(Instant.ofEpochSecond(1, 2_000_003))))
			.isEqualTo(new java.util.Date(1002));
	}

	private static void assertArrives(Type type, Supplier<Object> value) {
		for (Format format : Format.values()) {
			ByteBuf sent = TimeZones.in(BERLIN, () -> format.value(type).encode(value.get()));
			assertThat(TimeZones.in(NEW_YORK, () -> format.value(type).decode(sent)))
				.isEqualTo(TimeZones.in(NEW_YORK, value));
		}
	}

	record Plan(Map<Date, List<Time>> slots, Map<Time, Date> next, Map<Timestamp, Integer> versions) {

	}

	record Formatted(@JsonFormat(pattern = "dd.MM.yyyy") Date day,
			@JsonFormat(pattern = "yyyy-MM-dd HH:mm") Date minute,
			@JsonFormat(shape = JsonFormat.Shape.NUMBER) Date number) {

	}

}
