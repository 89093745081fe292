package io.rpcnet.internal.codec;

import java.util.List;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectMapper;

import io.rpcnet.Timeouts;
import io.rpcnet.internal.contract.Contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests for {@link RenamedFields}.
 */
@ExtendWith(OutputCaptureExtension.class)
class RenamedFieldsTests {

	@ParameterizedTest
	@EnumSource
	void classThatIgnoresUnknownFieldsIsChecked(Format format, CapturedOutput output) {
		assertThat(receive(format, Tolerant.class, "{\"cents\": 1250}")).isEqualTo(new Tolerant(0));
		awaitWarning(output, "Tolerant lacks 'amount' and has the unknown field 'cents'");
	}

	@Test
	void propertyThatIgnoresUnknownFieldsIsChecked(CapturedOutput output) {
		receive(Format.CBOR, Order.class, "{\"price\": {\"cents\": 1250}}");
		awaitWarning(output, "Price lacks 'amount' and has the unknown field 'cents'");
	}

	@Test
	void fieldThatIsIgnoredByNameIsNotUnknown(CapturedOutput output) {
		receive(Format.CBOR, Tolerant.class, "{\"legacy\": 1}");
		assertThat(output).doesNotContain("'legacy'");
	}

	@Test
	void whenUnknownFieldsFailThenAnnotationStillIgnoresThem() {
		ObjectMapper failing = Format.json()
			.mapper()
			.rebuild()
			.enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
			.build();
		assertThat(failing.readValue("{\"amount\": 1, \"added\": 2}", Tolerant.class)).isEqualTo(new Tolerant(1));
	}

	@Test
	void detailsOfAnErrorAreChecked(CapturedOutput output) {
		new DetailsCodec(List.of()).read(Price.class, "{\"cents\": 1250}");
		awaitWarning(output, "In the details of an error, the received Price lacks 'amount'");
	}

	private static Object receive(Format format, Class<?> type, String json) {
		PayloadNames names = new PayloadNames(Contract.of(Shop.class).methods().get(0), List.of(), true, null);
		return ((format == Format.CBOR) ? Format.cbor() : Format.json()).with(names)
			.value(type)
			.decode(format.parse(json));
	}

	private static void awaitWarning(CapturedOutput output, String text) {
		await().atMost(Timeouts.SOON).untilAsserted(() -> assertThat(output).contains(text));
	}

	interface Shop {

		Order order();

	}

	@JsonIgnoreProperties(value = "legacy", ignoreUnknown = true)
	record Tolerant(long amount) {
	}

	record Order(@JsonIgnoreProperties(ignoreUnknown = true) Price price) {
	}

	record Price(long amount) {
	}

}
