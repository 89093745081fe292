package io.rpcnet.observability;

import io.micrometer.common.KeyValue;
import io.micrometer.common.KeyValues;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationConvention;

import io.rpcnet.observability.RpcClientObservationDocumentation.HighCardinalityKeys;

/**
 * Defines the name and the key values of observations of outgoing calls. A bean of this
 * type replaces the default, which uses {@link RpcClientObservationDocumentation}. It is
 * called when an observation starts and again when it stops.
 *
 * @since 0.1.0
 */
public interface RpcClientObservationConvention extends ObservationConvention<RpcClientObservationContext> {

	@Override
	default boolean supportsContext(Observation.Context context) {
		return context instanceof RpcClientObservationContext;
	}

	@Override
	default String getName() {
		return "rpc.client";
	}

	@Override
	default String getContextualName(RpcClientObservationContext context) {
		return context.observed().fullName;
	}

	@Override
	default KeyValues getLowCardinalityKeyValues(RpcClientObservationContext context) {
		return context.observed().keyValues(context.getOutcome());
	}

	@Override
	default KeyValues getHighCardinalityKeyValues(RpcClientObservationContext context) {
		String node = context.getNode();
		return KeyValues.of(HighCardinalityKeys.REQUEST_ID.withValue(context.getRequestId()),
				HighCardinalityKeys.NODE.withValue((node != null) ? node : KeyValue.NONE_VALUE));
	}

}
