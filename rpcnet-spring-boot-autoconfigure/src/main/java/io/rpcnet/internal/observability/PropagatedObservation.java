package io.rpcnet.internal.observability;

import io.micrometer.observation.NullObservation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.Span;
import io.micrometer.tracing.Tracer;
import io.micrometer.tracing.handler.TracingObservationHandler.TracingContext;

/**
 * Represents a passed trace in the Reactor context, where automatic context propagation
 * looks for an observation. Only its scope has an effect: it makes the trace current.
 */
final class PropagatedObservation extends NullObservation {

	private final PropagatedTrace trace;

	PropagatedObservation(ObservationRegistry registry, Tracer tracer, PropagatedTrace trace) {
		super(registry);
		this.trace = trace;
		TracingContext traced = new TracingContext();
		traced.setSpan(span(tracer, trace));
		getContext().put(TracingContext.class, traced);
	}

	@SuppressWarnings("try")
	private static Span span(Tracer tracer, PropagatedTrace trace) {
		// Tracers return a span without creating one only for the current context
		try (var scope = tracer.currentTraceContext().newScope(trace.context())) {
			Span span = tracer.currentSpan();
			return (span != null) ? span : Span.NOOP;
		}
	}

	PropagatedTrace trace() {
		return this.trace;
	}

}
