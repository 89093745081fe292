package io.rpcnet.internal.observability;

import io.micrometer.observation.Observation;
import io.micrometer.observation.contextpropagation.ObservationThreadLocalAccessor;
import io.micrometer.tracing.TraceContext;
import org.jspecify.annotations.Nullable;
import reactor.util.context.Context;

import io.rpcnet.RpcContext;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.context.CallSpan;
import io.rpcnet.internal.context.ReactorPropagation;
import io.rpcnet.internal.wire.TraceParent;

/**
 * A trace that is passed on without recording a span.
 */
public final class PropagatedTrace implements CallSpan {

	private final TracePropagation traces;

	private final TraceParent caller;

	private volatile @Nullable TraceContext context;

	private volatile @Nullable PropagatedObservation observation;

	PropagatedTrace(TracePropagation traces, TraceParent caller) {
		this.traces = traces;
		this.caller = caller;
	}

	/**
	 * Return whether no observation has been created for this trace, so that none can be
	 * in a Reactor context.
	 */
	public boolean isUntouched() {
		return this.observation == null;
	}

	/** Return whether the handler has added baggage, which only an observation sends. */
	public boolean hasGainedBaggage() {
		return this.traces.hasCurrentBaggage();
	}

	@Override
	public RpcContext.Scope makeCurrent() {
		if (ReactorPropagation.isAutomatic()) {
			// Context propagation takes the current trace to other
			// threads as an observation
			return this.traces.isolate(() -> observation().openScope()::close);
		}
		return this.traces.open(this);
	}

	TraceContext context() {
		TraceContext known = this.context;
		if (known == null) {
			known = this.traces.handlerContext(this.caller);
			this.context = known;
		}
		return known;
	}

	private Observation observation() {
		PropagatedObservation known = this.observation;
		if (known == null) {
			known = this.traces.observe(this);
			this.observation = known;
		}
		return known;
	}

	@Override
	public Context putInto(Context context) {
		return context.put(CallSpan.class, this).put(ObservationThreadLocalAccessor.KEY, observation());
	}

	@Override
	public TraceParent header() {
		return this.caller;
	}

	@Override
	public void end(@Nullable RpcStatus status, @Nullable Throwable failure) {
	}

}
