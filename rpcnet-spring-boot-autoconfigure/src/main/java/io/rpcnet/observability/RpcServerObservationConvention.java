package io.rpcnet.observability;

import io.micrometer.common.KeyValues;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationConvention;

import io.rpcnet.observability.RpcServerObservationDocumentation.HighCardinalityKeys;

/**
 * Defines the name and the key values of observations of received calls. A bean of this
 * type replaces the default, which uses {@link RpcServerObservationDocumentation}. It is
 * called when an observation starts and again when it stops.
 *
 * @since 0.1.0
 */
public interface RpcServerObservationConvention extends ObservationConvention<RpcServerObservationContext> {

	@Override
	default boolean supportsContext(Observation.Context context) {
		return context instanceof RpcServerObservationContext;
	}

	@Override
	default String getName() {
		return "rpc.server";
	}

	@Override
	default String getContextualName(RpcServerObservationContext context) {
		return context.observed().fullName;
	}

	@Override
	default KeyValues getLowCardinalityKeyValues(RpcServerObservationContext context) {
		return context.observed().keyValues(context.getOutcome());
	}

	@Override
	default KeyValues getHighCardinalityKeyValues(RpcServerObservationContext context) {
		return KeyValues.of(HighCardinalityKeys.REQUEST_ID.withValue(context.getRequestId()),
				HighCardinalityKeys.PEER.withValue(context.getPeer()));
	}

}
