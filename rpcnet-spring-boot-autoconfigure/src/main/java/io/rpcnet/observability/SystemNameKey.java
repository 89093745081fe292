package io.rpcnet.observability;

import io.micrometer.common.docs.KeyName;

/**
 * The successor of {@code rpc.system} in OpenTelemetry's conventions. Observations have
 * both keys. This one has a separate enum because the public enums must not get new
 * constants.
 *
 * @see "https://opentelemetry.io/docs/specs/semconv/rpc/rpc-spans/"
 */
enum SystemNameKey implements KeyName {

	/**
	 * The system: {@code rpcnet}.
	 */
	SYSTEM_NAME;

	@Override
	public String asString() {
		return "rpc.system.name";
	}

}
