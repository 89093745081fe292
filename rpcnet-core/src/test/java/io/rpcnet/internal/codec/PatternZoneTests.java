package io.rpcnet.internal.codec;

import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Date;
import java.util.List;
import java.util.Map;

import com.fasterxml.jackson.annotation.JsonFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.mock.env.MockEnvironment;
import tools.jackson.databind.node.ObjectNode;

import io.rpcnet.codec.SerializationProperties;
import io.rpcnet.codec.ValueCodec;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@code rpcnet.serialization.time-zone} and {@code spring.jackson.time-zone}.
 */
class PatternZoneTests {

	@ParameterizedTest
	@ValueSource(strings = { "Europe/Berlin", "America/Los_Angeles", "UTC+8" })
	void zoneAppliesOnlyToPatternsWithoutOne(ZoneId zone) {
		ValueCodec codec = JacksonPayloadCodec
			.cbor(List.of(), ApplicationJacksonFactory.create(
					new StaticListableBeanFactory(Map.of("properties", new SerializationProperties(null, null, zone)))))
			.value(Dates.class);
		Date day = Date.from(LocalDate.of(1995, 3, 17).atStartOfDay(zone).toInstant());
		Dates dates = new Dates(day, List.of(day), new Date(0), day, java.sql.Date.valueOf("1995-03-17"));
		ObjectNode expected = ((ObjectNode) Format.CBOR.tree(Format.CBOR.value(Dates.class).encode(dates))).put("day",
				"1995-03-17");
		expected.putArray("days").add("1995-03-17");
		assertThat(Format.CBOR.tree(codec.encode(dates))).isEqualTo(expected);
		assertThat(codec.decode(codec.encode(dates))).isEqualTo(dates);
	}

	@ParameterizedTest
	@ValueSource(strings = { "Europe/Berlin", "America/Los_Angeles", "GMT+8" })
	void zoneOfControllersAppliesOnlyToDays(String zone) {
		ApplicationJackson application = ApplicationJacksonFactory.create(new StaticListableBeanFactory(
				Map.of("environment", new MockEnvironment().withProperty("spring.jackson.time-zone", zone))));
		ValueCodec codec = JacksonPayloadCodec.cbor(List.of(), application).value(Birth.class);
		Birth birth = new Birth(Date.from(LocalDate.of(1990, 5, 17).atStartOfDay(ZoneId.of(zone)).toInstant()),
				new Date(0));
		assertThat(Format.CBOR.tree(codec.encode(birth)))
			.hasToString("{\"day\":\"1990-05-17\",\"recorded\":\"1970-01-01 00:00\"}");
		assertThat(codec.decode(codec.encode(birth))).isEqualTo(birth);
		assertThat(CborPayloadCodec.of(application).knowsPlainTypes()).isTrue();
	}

	record Birth(@JsonFormat(pattern = "yyyy-MM-dd") Date day,
			@JsonFormat(pattern = "yyyy-MM-dd HH:mm") Date recorded) {
	}

	record Dates(@JsonFormat(pattern = "yyyy-MM-dd") Date day, @JsonFormat(pattern = "yyyy-MM-dd") List<Date> days,
			@JsonFormat(pattern = "yyyy-MM-dd", timezone = "UTC") Date zoned, Date plain,
			@JsonFormat(pattern = "yyyy-MM-dd") java.sql.Date local) {
	}

}
