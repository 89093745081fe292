package io.rpcnet.observability;

import io.micrometer.observation.transport.Kind;
import io.micrometer.observation.transport.ReceiverContext;
import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.contract.ContractMethod;

/**
 * The context of an observation of a received call, for handlers and conventions.
 * Propagators find the caller's trace under the keys {@code traceparent}, {@code b3} and
 * {@code X-B3-…}, and its baggage under the keys that its propagator has set.
 *
 * @since 0.1.0
 */
public final class RpcServerObservationContext extends ReceiverContext<TraceHeaders> {

	private final ObservedMethod observed;

	private final String requestId;

	private final String peer;

	private volatile @Nullable String outcome;

	RpcServerObservationContext(ContractMethod called, String requestId, String peer, TraceHeaders headers) {
		super(TraceHeaders::get, Kind.SERVER);
		this.observed = ObservedMethod.of(called);
		this.requestId = requestId;
		this.peer = peer;
		setCarrier(headers);
	}

	/**
	 * Return the name of the contract.
	 * @return the name on the wire
	 */
	public String getService() {
		return this.observed.service;
	}

	/**
	 * Return the name of the method.
	 * @return the name on the wire
	 */
	public String getMethod() {
		return this.observed.name;
	}

	/** Return what all calls of the method share. */
	ObservedMethod observed() {
		return this.observed;
	}

	/**
	 * Return the request id, which both sides log.
	 * @return the id; it can be any string
	 */
	public String getRequestId() {
		return this.requestId;
	}

	/**
	 * Return the remote address of the caller.
	 * @return the address and the port
	 */
	public String getPeer() {
		return this.peer;
	}

	/**
	 * Return the outcome of the call.
	 * @return {@code OK}, the name of an {@code RpcStatus}, or null until the call has
	 * ended
	 */
	public @Nullable String getOutcome() {
		return this.outcome;
	}

	void ended(String how) {
		this.outcome = how;
	}

}
