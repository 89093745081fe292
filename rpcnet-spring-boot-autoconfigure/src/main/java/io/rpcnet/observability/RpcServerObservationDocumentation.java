package io.rpcnet.observability;

import io.micrometer.common.docs.KeyName;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationConvention;
import io.micrometer.observation.docs.ObservationDocumentation;

/**
 * Names and keys of the observations of received calls.
 *
 * @since 0.1.0
 */
public enum RpcServerObservationDocumentation implements ObservationDocumentation {

	/**
	 * One received call, with a span of kind SERVER. The span of a stream lasts until the
	 * stream ends. A request for an unknown route has no span.
	 */
	CALL;

	@Override
	public Class<? extends ObservationConvention<? extends Observation.Context>> getDefaultConvention() {
		return DefaultRpcServerObservationConvention.class;
	}

	@Override
	public KeyName[] getLowCardinalityKeyNames() {
		return KeyName.merge(LowCardinalityKeys.values(), SystemNameKey.values());
	}

	@Override
	public KeyName[] getHighCardinalityKeyNames() {
		return HighCardinalityKeys.values();
	}

	/**
	 * Low-cardinality keys. The number of values is bounded regardless of what callers
	 * send.
	 */
	public enum LowCardinalityKeys implements KeyName {

		/**
		 * The system: {@code rpcnet}. {@code rpc.system.name} has the same value.
		 */
		SYSTEM("rpc.system"),

		/**
		 * The name of the contract.
		 */
		SERVICE("rpc.service"),

		/**
		 * The full name of the method, for example {@code shop.Orders/create}.
		 */
		METHOD("rpc.method"),

		/**
		 * The outcome: {@code OK}, the name of an {@code RpcStatus}, or {@code none}
		 * until the call has ended.
		 */
		STATUS("rpc.status");

		private final String key;

		LowCardinalityKeys(String key) {
			this.key = key;
		}

		@Override
		public String asString() {
			return this.key;
		}

	}

	/**
	 * High-cardinality keys. The number of values is unbounded.
	 */
	public enum HighCardinalityKeys implements KeyName {

		/**
		 * The request id, which both sides log.
		 */
		REQUEST_ID("request_id"),

		/**
		 * The remote address and port.
		 */
		PEER("peer");

		private final String key;

		HighCardinalityKeys(String key) {
			this.key = key;
		}

		@Override
		public String asString() {
			return this.key;
		}

	}

}
