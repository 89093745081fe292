package io.rpcnet.internal.observability;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

import io.micrometer.observation.Observation;
import io.micrometer.observation.contextpropagation.ObservationThreadLocalAccessor;
import org.jspecify.annotations.Nullable;
import reactor.util.context.Context;

import io.rpcnet.RpcContext;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.context.CallSpan;
import io.rpcnet.internal.wire.TraceParent;

/**
 * The span of a call, backed by an observation.
 */
public class ObservedSpan implements CallSpan {

	private final Observation observation;

	private final Consumer<String> outcome;

	private final AtomicBoolean ended = new AtomicBoolean();

	/**
	 * Create a span.
	 * @param observation the observation, which has started
	 * @param outcome receives the outcome before the observation stops
	 */
	public ObservedSpan(Observation observation, Consumer<String> outcome) {
		this.observation = observation;
		this.outcome = outcome;
	}

	@Override
	public @Nullable TraceParent header() {
		return null;
	}

	@Override
	public RpcContext.Scope makeCurrent() {
		return this.observation.openScope()::close;
	}

	@Override
	public final Context putInto(Context context) {
		return context.put(CallSpan.class, this).put(ObservationThreadLocalAccessor.KEY, this.observation);
	}

	@Override
	public final void end(@Nullable RpcStatus status, @Nullable Throwable failure) {
		if (this.ended.compareAndSet(false, true)) {
			this.outcome.accept((status != null) ? status.name() : "OK");
			// A cancelled stream is not an error
			if (failure != null && status != RpcStatus.CANCELLED) {
				this.observation.error(failure);
			}
			this.observation.stop();
		}
	}

	public final void event(String name, String text) {
		this.observation.event(Observation.Event.of(name, text));
	}

}
