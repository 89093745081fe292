package io.rpcnet.internal.codec.jackson;

import java.time.LocalDate;
import java.time.LocalTime;

import com.fasterxml.jackson.annotation.JsonFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import io.rpcnet.internal.codec.Format;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that no value is made of one that does not fit, with {@code ExactTimes}.
 */
class ExactValuesTests {

	@ParameterizedTest
	@CsvSource({ "pieces, ''", "pieces, ' '", "boxed, ''", "price, ''", "open, ''", "day, 2026-12-24T23:30",
			"day, 2026-12-24T23:30:00Z", "time, 2026-12-24T23:30" })
	void valueThatDoesNotFitIsRejectedWithItsField(String field, String text) {
		for (Format format : Format.values()) {
			Format.assertInvalid(format.value(Delivery.class), format.parse("{\"%s\": \"%s\"}".formatted(field, text)))
				.withMessageContaining("'" + field + "'");
		}
	}

	@ParameterizedTest
	@EnumSource
	void numbersAndTimesAsTextAreRead(Format format) {
		String json = """
				{"pieces": "3", "boxed": "4", "price": "1.5", "open": "true", "day": "2026-12-24", "time": "23:30"}""";
		assertThat(format.decode(Delivery.class, json))
			.isEqualTo(new Delivery(3, 4, 1.5, true, LocalDate.of(2026, 12, 24), LocalTime.of(23, 30), null));
	}

	@ParameterizedTest
	@EnumSource
	void annotationTakesPrecedence(Format format) {
		assertThat(((Delivery) format.decode(Delivery.class, "{\"lenient\": \"2026-12-24T23:30\"}")).lenient())
			.isEqualTo("2026-12-24");
	}

	record Delivery(int pieces, Integer boxed, double price, boolean open, LocalDate day, LocalTime time,
			@JsonFormat(pattern = "yyyy-MM-dd'T'HH:mm") LocalDate lenient) {

	}

}
