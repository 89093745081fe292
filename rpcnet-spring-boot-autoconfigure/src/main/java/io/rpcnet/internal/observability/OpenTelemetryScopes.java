package io.rpcnet.internal.observability;

import java.util.Map;

import io.opentelemetry.api.baggage.Baggage;
import io.opentelemetry.api.baggage.BaggageBuilder;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.context.Context;
import org.jspecify.annotations.Nullable;

import io.rpcnet.RpcContext;
import io.rpcnet.internal.wire.TraceParent;

/**
 * Opens OpenTelemetry scopes directly. Micrometer's bridge would also handle baggage,
 * which a trace without an observation does not have.
 */
final class OpenTelemetryScopes {

	private OpenTelemetryScopes() {
	}

	/**
	 * Make a trace current on this thread.
	 * @param trace the trace and the parent span
	 * @return the scope, to be closed on the same thread
	 */
	@SuppressWarnings("MustBeClosedChecker")
	static RpcContext.Scope open(TraceParent trace) {
		// Starts from the root context: whatever else is current on this thread does not
		// belong to the call, and the bridge would use its span as the parent
		return Context.root().with(Span.wrap(new Caller(trace))).makeCurrent()::close;
	}

	/**
	 * Hide the span and the baggage of this thread.
	 * @return the scope, to be closed on the same thread; null if there are none
	 */
	@SuppressWarnings("MustBeClosedChecker")
	static RpcContext.@Nullable Scope clear() {
		return (hasSpan() || hasBaggage()) ? Context.root().makeCurrent()::close : null;
	}

	/**
	 * Replace the baggage of this thread.
	 * @return the scope, to be closed on the same thread
	 */
	@SuppressWarnings("MustBeClosedChecker")
	static RpcContext.Scope replaceBaggage(Map<String, String> entries) {
		BaggageBuilder baggage = Baggage.builder();
		entries.forEach(baggage::put);
		// A copy of the span, because the bridge would take the baggage from the original
		return Context.root()
			.with(Span.wrap(Span.current().getSpanContext()))
			.with(baggage.build())
			.makeCurrent()::close;
	}

	/** Return whether this thread has a span. */
	static boolean hasSpan() {
		return Span.current().getSpanContext().isValid();
	}

	/** Return whether this thread has baggage or a trace state. Allocates nothing. */
	static boolean hasBaggage() {
		Context current = Context.current();
		return !Baggage.fromContext(current).isEmpty()
				|| !Span.fromContext(current).getSpanContext().getTraceState().isEmpty();
	}

	/**
	 * The remote parent span. Its ids are valid, and are converted to text only on
	 * request.
	 */
	private static final class Caller implements SpanContext {

		private final TraceParent trace;

		private @Nullable String traceId;

		private @Nullable String spanId;

		private Caller(TraceParent trace) {
			this.trace = trace;
		}

		// A race is harmless: both threads create the same text
		@Override
		public String getTraceId() {
			String known = this.traceId;
			if (known == null) {
				known = this.trace.traceId();
				this.traceId = known;
			}
			return known;
		}

		@Override
		public String getSpanId() {
			String known = this.spanId;
			if (known == null) {
				known = this.trace.spanIdText();
				this.spanId = known;
			}
			return known;
		}

		@Override
		public TraceFlags getTraceFlags() {
			return this.trace.isSampled() ? TraceFlags.getSampled() : TraceFlags.getDefault();
		}

		@Override
		public TraceState getTraceState() {
			return TraceState.getDefault();
		}

		@Override
		public boolean isValid() {
			return true;
		}

		@Override
		public boolean isRemote() {
			return false;
		}

	}

}
