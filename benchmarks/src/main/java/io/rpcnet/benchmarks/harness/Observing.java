package io.rpcnet.benchmarks.harness;

import java.util.List;

/**
 * What watches the calls of this starter.
 */
public enum Observing {

	/** Nothing. */
	NOTHING(List.of(Observing.TRACERS, Observing.MONITORS)),

	/** Meters and the access log, which are there by default. */
	METERS(List.of(Observing.TRACERS)),

	/** Those, and a tracer, whose traces are not sampled. */
	TRACES(List.of("--management.tracing.sampling.probability=0", "--management.tracing.export.enabled=false")),

	/** The same with traces that are sampled, but not exported. */
	SPANS(List.of("--management.tracing.sampling.probability=1", "--management.tracing.export.enabled=false")),

	/** Meters and the access log, and a rule that asks for a token. */
	METERS_AND_TOKEN(List.of(Observing.TRACERS)),

	/** The same rule, with the token of a user in each call. */
	METERS_AND_USER_TOKENS(List.of(Observing.TRACERS)),

	/** All that there is. */
	ALL(List.of("--management.tracing.sampling.probability=0", "--management.tracing.export.enabled=false"));

	/**
	 * Leaves the tracer out, which is on the classpath of all contenders.
	 */
	public static final String TRACERS = "--spring.autoconfigure.exclude="
			+ "org.springframework.boot.opentelemetry.autoconfigure.OpenTelemetrySdkAutoConfiguration,"
			+ "org.springframework.boot.micrometer.tracing.opentelemetry.autoconfigure.OpenTelemetryTracingAutoConfiguration,"
			+ "org.springframework.boot.micrometer.tracing.autoconfigure.MicrometerTracingAutoConfiguration,"
			+ "org.springframework.boot.micrometer.tracing.autoconfigure.NoopTracerAutoConfiguration";

	private static final String MONITORS = "--spring.autoconfigure.exclude="
			+ "io.rpcnet.observability.RpcMetricsAutoConfiguration,"
			+ "io.rpcnet.observability.AccessLogAutoConfiguration";

	private final List<String> settings;

	Observing(List<String> settings) {
		this.settings = settings;
	}

	List<String> settings() {
		return this.settings;
	}

	public boolean isTraced() {
		return this == TRACES || this == SPANS || this == ALL;
	}

	public boolean isGuarded() {
		return this == METERS_AND_TOKEN || this == ALL || relaysTokens();
	}

	public boolean relaysTokens() {
		return this == METERS_AND_USER_TOKENS;
	}

}
