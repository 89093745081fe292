package io.rpcnet.observability;

import io.micrometer.core.instrument.observation.MeterObservationHandler;
import io.micrometer.observation.Observation;
import org.springframework.core.Ordered;

/**
 * Prevents meters from observations of calls, which have meters already. Boot uses only
 * the first meter handler that supports an observation.
 */
final class UnmeteredCalls implements MeterObservationHandler<Observation.Context>, Ordered {

	@Override
	public boolean supportsContext(Observation.Context context) {
		return context instanceof RpcServerObservationContext || context instanceof RpcClientObservationContext;
	}

	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE;
	}

}
