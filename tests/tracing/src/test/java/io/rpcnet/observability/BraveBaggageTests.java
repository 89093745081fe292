package io.rpcnet.observability;

import org.springframework.boot.micrometer.tracing.opentelemetry.autoconfigure.OpenTelemetryTracingAutoConfiguration;

/**
 * Tests for baggage with Brave.
 */
class BraveBaggageTests extends AbstractBaggageTests {

	BraveBaggageTests() {
		super(OpenTelemetryTracingAutoConfiguration.class);
	}

}
