package io.rpcnet.observability;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.micrometer.tracing.brave.autoconfigure.BraveAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for baggage with OpenTelemetry.
 */
class OpenTelemetryBaggageTests extends AbstractBaggageTests {

	OpenTelemetryBaggageTests() {
		super(BraveAutoConfiguration.class);
	}

	// Spring Boot's propagator for Brave passes on no trace state, over HTTP either
	@ParameterizedTest
	@CsvSource({ "member/blocking, 00", "member/subscriber, 00", "attached/blocking, 01" })
	void traceStateIsSentWithoutBaggage(String path, String flags) throws Exception {
		assertThat(request(path, flags, "tracestate", "shop=7").getFirst("tracestate")).isEqualTo("shop=7");
	}

}
