package io.rpcnet.internal.observability;

import io.micrometer.observation.Observation;
import io.micrometer.observation.contextpropagation.ObservationThreadLocalAccessor;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Hooks;
import reactor.util.context.Context;

import io.rpcnet.RpcContext;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.call.CallSpan;
import io.rpcnet.internal.wire.TraceParent;

/**
 * A trace that is passed on without recording a span.
 */
public final class PropagatedTrace implements CallSpan {

	private final TracePropagation traces;

	private final TraceParent caller;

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

	@Override
	public RpcContext.Scope makeCurrent() {
		if (Hooks.isAutomaticContextPropagationEnabled()) {
			// Context propagation takes the current trace to other threads as an
			// observation
			return observation().openScope()::close;
		}
		return this.traces.open(this.caller);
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
