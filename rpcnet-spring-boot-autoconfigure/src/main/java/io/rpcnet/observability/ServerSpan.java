package io.rpcnet.observability;

import io.micrometer.observation.Observation;
import org.jspecify.annotations.Nullable;

import io.rpcnet.RpcContext;
import io.rpcnet.internal.observability.ObservedSpan;
import io.rpcnet.internal.observability.TracePropagation;

/**
 * The span of a received call. Its scope inherits nothing from the thread.
 */
final class ServerSpan extends ObservedSpan {

	private final @Nullable TracePropagation traces;

	ServerSpan(Observation observation, RpcServerObservationContext context, @Nullable TracePropagation traces) {
		super(observation, context::ended);
		this.traces = traces;
		if (traces != null) {
			traces.rememberBaggage(observation);
		}
	}

	@Override
	public RpcContext.Scope makeCurrent() {
		return (this.traces != null) ? this.traces.isolate(super::makeCurrent) : super.makeCurrent();
	}

}
