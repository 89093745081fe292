package io.rpcnet.internal.observability;

import java.util.Map;
import java.util.function.Supplier;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.CurrentTraceContext;
import io.micrometer.tracing.Span;
import io.micrometer.tracing.TraceContext;
import io.micrometer.tracing.Tracer;
import io.micrometer.tracing.handler.TracingObservationHandler.TracingContext;
import org.jspecify.annotations.Nullable;

import io.rpcnet.RpcContext;
import io.rpcnet.internal.wire.TraceParent;

/**
 * Passes traces on without creating a span: unsampled ones without baggage, and all of
 * them if calls are not observed. Log lines and further calls still belong to the trace.
 */
public final class TracePropagation {

	private static final String OPEN_TELEMETRY = "io.micrometer.tracing.otel.bridge.OtelTracer";

	private static final Object RECEIVED_BAGGAGE = new Object();

	private final Tracer tracer;

	private final ObservationRegistry registry;

	private final boolean openTelemetry;

	private final boolean skipsUnsampled;

	/**
	 * Create the source of passed traces.
	 * @param tracer the application's tracer
	 * @param registry the application's registry
	 * @param onlyTracers whether tracers are the only handlers of observations
	 */
	public TracePropagation(Tracer tracer, ObservationRegistry registry, boolean onlyTracers) {
		this.tracer = tracer;
		this.registry = registry;
		this.openTelemetry = tracer.getClass().getName().equals(OPEN_TELEMETRY);
		this.skipsUnsampled = onlyTracers && followsParents(tracer);
	}

	private static boolean followsParents(Tracer tracer) {
		// Samplers that decide by trace id accept the lowest id first
		TraceContext parent = context(tracer, new TraceParent(0, 1, 1, 0));
		Span probe = tracer.spanBuilder().setParent(parent).name("rpcnet").start();
		try {
			return Boolean.FALSE.equals(probe.context().sampled());
		}
		finally {
			probe.abandon();
		}
	}

	private static TraceContext context(Tracer tracer, TraceParent parent) {
		return tracer.traceContextBuilder()
			.traceId(parent.traceId())
			.spanId(parent.spanIdText())
			.sampled(parent.isSampled())
			.build();
	}

	/**
	 * Return whether the tracer does anything at all.
	 */
	public boolean isTracing() {
		return this.tracer != Tracer.NOOP;
	}

	/**
	 * Return the trace of a received call if it needs no span.
	 * @param caller the remote parent span
	 * @return the trace, or null if a span must be created
	 */
	public @Nullable PropagatedTrace unsampled(TraceParent caller) {
		return (this.skipsUnsampled && caller.isUnsampled()) ? pass(caller) : null;
	}

	/**
	 * Return the trace of a received call.
	 */
	public PropagatedTrace pass(TraceParent caller) {
		return new PropagatedTrace(this, caller);
	}

	/**
	 * Return the trace for an outgoing call if it needs no span.
	 * @param parent the current observation, or null if there is none
	 * @return the trace, or null if a span must be created
	 */
	public @Nullable PropagatedTrace unsampled(@Nullable Observation parent) {
		if (!this.skipsUnsampled || hasCurrentBaggage()) {
			return null;
		}
		if (parent == null || parent instanceof PropagatedObservation || this.tracer.currentSpan() != null) {
			return ifUnsampled(pass(parent));
		}
		return remembered(parent);
	}

	/** Return whether this thread has baggage or a trace state. */
	boolean hasCurrentBaggage() {
		if (this.openTelemetry) {
			return OpenTelemetryScopes.hasBaggage();
		}
		TraceContext current = this.tracer.currentTraceContext().context();
		return current != null && !this.tracer.getAllBaggage(current).isEmpty();
	}

	// Most requests make several calls
	private @Nullable PropagatedTrace remembered(Observation parent) {
		PropagatedTrace known = parent.getContextView().get(PropagatedTrace.class);
		if (known != null) {
			// The baggage of other tracers can change during a span
			return (this.openTelemetry || !hasBaggage(spanOf(parent))) ? known : null;
		}
		PropagatedTrace trace = ifUnsampled(pass(parent));
		if (trace == null || hasBaggageOrState(parent)) {
			return null;
		}
		parent.getContext().put(PropagatedTrace.class, trace);
		return trace;
	}

	@SuppressWarnings("try")
	private boolean hasBaggageOrState(Observation parent) {
		Span span = spanOf(parent);
		if (span == null || !this.openTelemetry) {
			return hasBaggage(span);
		}
		try (CurrentTraceContext.Scope scope = this.tracer.currentTraceContext().newScope(span.context())) {
			return OpenTelemetryScopes.hasBaggage();
		}
	}

	private boolean hasBaggage(@Nullable Span span) {
		return span != null && !this.tracer.getAllBaggage(span.context()).isEmpty();
	}

	/**
	 * Give this thread the trace and the baggage of a reactive call. Tracers read them
	 * from the thread, which may have none, or those of another request whose code has
	 * resumed this call.
	 * @param parent the observation in the Reactor context
	 * @return the scope, to be closed on the same thread; null if none is needed
	 */
	public RpcContext.@Nullable Scope enterForBaggage(Observation parent) {
		Span span = spanOf(parent);
		CurrentTraceContext thread = this.tracer.currentTraceContext();
		TraceContext current = thread.context();
		if (span != null && current != null && current.traceId().equals(span.context().traceId())) {
			Map<String, String> received = (parent instanceof PropagatedObservation) ? Map.of()
					: parent.getContextView().get(RECEIVED_BAGGAGE);
			return (received != null && isInsideOtherTrace(span)) ? OpenTelemetryScopes.replaceBaggage(received) : null;
		}
		// Only a span that the application has made current by itself takes precedence
		boolean foreign = current != null
				&& (RpcContext.handled() != null || this.registry.getCurrentObservation() != null);
		if (span == null || !(foreign || hasCurrentBaggage() || (!isKnownWithoutBaggage(parent) && hasBaggage(span)))) {
			return null;
		}
		// A new scope of OpenTelemetry would keep the baggage of the thread
		CurrentTraceContext.Scope cleared = thread.maybeScope(null);
		CurrentTraceContext.Scope entered = thread.newScope(span.context());
		return () -> {
			entered.close();
			cleared.close();
		};
	}

	/**
	 * Remember the baggage of an incoming call, for {@link #enterForBaggage}.
	 * @param observation the observation of the call, which has just started
	 */
	public void rememberBaggage(Observation observation) {
		Span span = this.openTelemetry ? spanOf(observation) : null;
		if (span != null) {
			observation.getContext().put(RECEIVED_BAGGAGE, this.tracer.getAllBaggage(span.context()));
		}
	}

	// Context propagation has restored the trace on a thread that works for
	// another one, and OpenTelemetry's bridge has merged their baggage, even into
	// the span's own context
	private boolean isInsideOtherTrace(Span own) {
		Observation.Scope scope = this.openTelemetry ? this.registry.getCurrentObservationScope() : null;
		for (; scope != null; scope = scope.getPreviousObservationScope()) {
			Span outer = spanOf(scope.getCurrentObservation());
			if (outer != null && !outer.context().traceId().equals(own.context().traceId())) {
				return true;
			}
		}
		return false;
	}

	/**
	 * Hide what earlier work has left on this thread from an incoming call. A new scope
	 * of OpenTelemetry would keep the baggage.
	 * @return the scope, to be closed on the same thread; null if none is needed
	 */
	public RpcContext.@Nullable Scope isolate() {
		return this.openTelemetry ? OpenTelemetryScopes.clear() : null;
	}

	/**
	 * Open the scope of an incoming call inside {@link #isolate()}.
	 * @param opener opens the scope
	 * @return the scope, to be closed on the same thread
	 */
	@SuppressWarnings("try")
	public RpcContext.Scope isolate(Supplier<RpcContext.Scope> opener) {
		RpcContext.Scope cleared = isolate();
		if (cleared == null) {
			return opener.get();
		}
		try {
			RpcContext.Scope opened = opener.get();
			return () -> {
				try (cleared) {
					opened.close();
				}
			};
		}
		catch (RuntimeException | Error ex) {
			cleared.close();
			throw ex;
		}
	}

	private boolean isKnownWithoutBaggage(Observation parent) {
		return this.openTelemetry && (parent instanceof PropagatedObservation
				|| parent.getContextView().containsKey(PropagatedTrace.class));
	}

	private static @Nullable PropagatedTrace ifUnsampled(@Nullable PropagatedTrace trace) {
		return (trace != null && trace.header().isUnsampled()) ? trace : null;
	}

	/**
	 * Return the trace for an outgoing call.
	 * @param parent the current observation, or null if there is none
	 * @return the trace, or null if there is none or its sampling is undecided
	 */
	public @Nullable PropagatedTrace pass(@Nullable Observation parent) {
		if (parent instanceof PropagatedObservation passed) {
			return passed.trace();
		}
		Span span = span(parent);
		Boolean sampled = (span != null) ? span.context().sampled() : null;
		TraceParent header = (span != null && sampled != null) ? header(span.context(), sampled) : null;
		return (header != null) ? new PropagatedTrace(this, header) : null;
	}

	private @Nullable Span span(@Nullable Observation parent) {
		// Takes precedence, as in tracers: an application can make a
		// span current by itself
		Span current = this.tracer.currentSpan();
		return (current != null || parent == null) ? current : spanOf(parent);
	}

	private static @Nullable Span spanOf(Observation parent) {
		TracingContext traced = parent.getContextView().get(TracingContext.class);
		return (traced != null) ? traced.getSpan() : null;
	}

	private static @Nullable TraceParent header(TraceContext context, boolean sampled) {
		try {
			TraceParent header = TraceParent.of(context.traceId(), context.spanId(), sampled ? TraceParent.SAMPLED : 0);
			return header.isValid() ? header : null;
		}
		catch (IllegalArgumentException ex) {
			// The tracer's ids do not fit into the call header
			return null;
		}
	}

	/**
	 * Make a trace current on this thread.
	 * @return the scope, to be closed on the same thread
	 */
	RpcContext.Scope open(PropagatedTrace trace) {
		if (this.openTelemetry) {
			return OpenTelemetryScopes.open(trace.header());
		}
		return this.tracer.currentTraceContext().newScope(trace.context())::close;
	}

	/** Create the context in which the handler of a passed trace runs. */
	TraceContext handlerContext(TraceParent caller) {
		TraceContext parent = context(this.tracer, caller);
		// Brave adds baggage only to its own contexts. An unsampled span is a no-op
		return (this.openTelemetry || !this.skipsUnsampled || !caller.isUnsampled()) ? parent
				: this.tracer.spanBuilder().setParent(parent).start().context();
	}

	// OpenTelemetry's bridge would add the baggage of whichever request has this thread
	@SuppressWarnings("try")
	PropagatedObservation observe(PropagatedTrace trace) {
		try (CurrentTraceContext.Scope cleared = (this.openTelemetry && hasCurrentBaggage())
				? this.tracer.currentTraceContext().maybeScope(null) : null) {
			return new PropagatedObservation(this.registry, this.tracer, trace);
		}
	}

}
