package io.rpcnet.internal.observability;

import java.util.Locale;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;

import io.rpcnet.internal.security.RejectedCall;
import io.rpcnet.internal.security.RejectedCallListener;

/**
 * Counts calls that were rejected, or would have been if rules were enforced.
 *
 * @param registry the registry for the meter
 */
public record RejectionMetrics(MeterRegistry registry) implements RejectedCallListener {

	@Override
	public void rejected(RejectedCall call) {
		int dot = call.route().lastIndexOf('.');
		Counter.builder("rpc.refusals")
			.description("Calls that the caller is not authorized to make")
			.tag("service", call.route().substring(0, dot))
			.tag("method", call.route().substring(dot + 1))
			.tag("type", call.status().name().toLowerCase(Locale.ROOT))
			.tag("enforced", Boolean.toString(call.enforced()))
			.register(this.registry)
			.increment();
	}

}
