package io.rpcnet.observability;

import io.micrometer.observation.Observation;
import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.observability.ObservedSpan;
import io.rpcnet.internal.wire.TraceParent;

/**
 * The span of a call on the client. Each further attempt is an event of it.
 */
final class ClientSpan extends ObservedSpan {

	private final RpcClientObservationContext context;

	private final @Nullable TraceParent header;

	private final @Nullable String baggage;

	/** Why the call is about to be sent again, or null. */
	private volatile @Nullable String repeated;

	ClientSpan(Observation observation, RpcClientObservationContext context, @Nullable String baggage) {
		super(observation, context::ended);
		this.context = context;
		this.header = context.headers().written();
		this.baggage = baggage;
	}

	@Override
	public @Nullable TraceParent header() {
		return this.header;
	}

	@Override
	public @Nullable String baggage() {
		return this.baggage;
	}

	@Override
	public void sentTo(String node) {
		String reason = this.repeated;
		if (reason != null) {
			this.repeated = null;
			event("rpc.retry", "%s: sent to %s after %s".formatted(reason, Printable.text(node),
					Printable.text(this.context.getNode())));
		}
		this.context.sentTo(node);
	}

	@Override
	public void repeated(String reason) {
		this.repeated = reason;
	}

}
