package io.rpcnet.observability;

import org.junit.jupiter.api.Tag;
import org.springframework.boot.micrometer.tracing.opentelemetry.autoconfigure.OpenTelemetryTracingAutoConfiguration;

/**
 * Tests for baggage with Brave.
 */
@Tag("slow")
class BraveBaggageTests extends AbstractBaggageTests {

	BraveBaggageTests() {
		super(OpenTelemetryTracingAutoConfiguration.class);
	}

}
