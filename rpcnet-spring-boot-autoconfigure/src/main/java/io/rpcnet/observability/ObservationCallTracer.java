package io.rpcnet.observability;

import java.net.SocketAddress;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.ObservationView;
import io.micrometer.observation.contextpropagation.ObservationThreadLocalAccessor;
import org.jspecify.annotations.Nullable;
import reactor.util.context.ContextView;

import io.rpcnet.CallLabels;
import io.rpcnet.RpcContext;
import io.rpcnet.internal.call.CallTracer;
import io.rpcnet.internal.context.CallSpan;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.log.WarningThrottle;
import io.rpcnet.internal.observability.PropagatedTrace;
import io.rpcnet.internal.observability.TracePropagation;
import io.rpcnet.internal.wire.TraceParent;

/**
 * Creates an observation for each call, unless its trace is known not to be recorded.
 *
 * @param registry the application's registry
 * @param isActive whether any handler receives the observations
 * @param serverConvention the application's convention, or null for the default
 * @param clientConvention the application's convention, or null for the default
 * @param passed passes traces on without a span, or null without a tracer
 * @param warnings reports baggage that cannot be sent
 */
record ObservationCallTracer(ObservationRegistry registry, boolean isActive,
		@Nullable RpcServerObservationConvention serverConvention,
		@Nullable RpcClientObservationConvention clientConvention, @Nullable TracePropagation passed,
		WarningThrottle warnings) implements CallTracer {

	private static final RpcServerObservationConvention serverDefault = new DefaultRpcServerObservationConvention();

	private static final RpcClientObservationConvention clientDefault = new DefaultRpcClientObservationConvention();

	@Override
	@SuppressWarnings("try")
	public @Nullable CallSpan server(ContractMethod method, String requestId, SocketAddress peer,
			@Nullable TraceParent caller, @Nullable String baggage) {
		// Only an observation lets the propagator read the baggage
		CallSpan trace = (this.passed != null && caller != null && baggage == null) ? this.passed.unsampled(caller)
				: null;
		if (trace != null) {
			return trace;
		}
		RpcServerObservationContext context = new RpcServerObservationContext(method, requestId, CallLabels.peer(peer),
				new TraceHeaders(caller, baggage));
		Observation observation = Observation.createNotStarted(this.serverConvention, serverDefault, () -> context,
				this.registry);
		if (observation.isNoop()) {
			return (this.passed != null && caller != null && (caller.isSampled() || baggage != null))
					? this.passed.pass(caller) : null;
		}
		try (RpcContext.Scope isolated = (this.passed != null) ? this.passed.isolate() : null) {
			return new ServerSpan(observation.start(), context, this.passed);
		}
	}

	@Override
	public @Nullable CallSpan unobserved() {
		return (this.passed != null && this.registry.getCurrentObservation() == null)
				? this.passed.pass((Observation) null) : null;
	}

	@Override
	@SuppressWarnings("try")
	public @Nullable CallSpan client(ContractMethod method, String requestId, ContextView reactor) {
		CallSpan handled = reactor.getOrDefault(CallSpan.class, null);
		if (handled instanceof PropagatedTrace trace && trace.isUntouched() && trace.header().isUnsampled()
				&& !trace.hasGainedBaggage()) {
			return trace;
		}
		Observation parent = reactor.getOrDefault(ObservationThreadLocalAccessor.KEY, null);
		if (parent == null) {
			return client(method, requestId, this.registry.getCurrentObservation());
		}
		try (RpcContext.Scope scope = (this.passed != null) ? this.passed.enterForBaggage(parent) : null) {
			return client(method, requestId, parent);
		}
	}

	@Override
	public ContextView parentOf(ContextView caller, ContextView reactor) {
		Observation own = caller.getOrDefault(ObservationThreadLocalAccessor.KEY, null);
		ObservationView found = reactor.getOrDefault(ObservationThreadLocalAccessor.KEY,
				this.registry.getCurrentObservation());
		while (found != null && found != own) {
			found = found.getContextView().getParentObservation();
		}
		return (found == own) ? reactor : caller;
	}

	private @Nullable CallSpan client(ContractMethod method, String requestId, @Nullable Observation parent) {
		CallSpan trace = (this.passed != null) ? this.passed.unsampled(parent) : null;
		return (trace != null) ? trace : observe(method, requestId, parent);
	}

	private @Nullable CallSpan observe(ContractMethod method, String requestId, @Nullable Observation parent) {
		RpcClientObservationContext context = new RpcClientObservationContext(method, requestId);
		Observation observation = Observation.createNotStarted(this.clientConvention, clientDefault, () -> context,
				this.registry);
		if (observation.isNoop()) {
			return (this.passed != null) ? this.passed.pass(parent) : null;
		}
		return new ClientSpan(observation.parentObservation(parent).start(), context,
				context.headers().writtenBaggage(method.route(), this.warnings));
	}

}
