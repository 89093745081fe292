package io.rpcnet.observability;

import java.util.Objects;

import io.micrometer.observation.transport.Kind;
import io.micrometer.observation.transport.SenderContext;
import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.contract.ContractMethod;

/**
 * The context of an observation of an outgoing call, for handlers and conventions.
 * Headers that a propagator sets as {@code traceparent}, {@code b3} or {@code X-B3-…} are
 * sent in the call header, and all others, such as {@code baggage}, in a metadata entry.
 *
 * @since 0.1.0
 */
public final class RpcClientObservationContext extends SenderContext<TraceHeaders> {

	private final ObservedMethod observed;

	private final String requestId;

	private volatile @Nullable String node;

	private volatile @Nullable String outcome;

	RpcClientObservationContext(ContractMethod called, String requestId) {
		super(TraceHeaders::write, Kind.CLIENT);
		this.observed = ObservedMethod.of(called);
		this.requestId = requestId;
		setCarrier(new TraceHeaders(null, null));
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
	 * Return the label of the called node.
	 * @return the label, or null before a node is chosen
	 */
	public @Nullable String getNode() {
		return this.node;
	}

	void sentTo(String label) {
		this.node = label;
	}

	/**
	 * Return the outcome of the call.
	 * @return {@code OK}, the name of an {@code RpcStatus}, or null until the call has
	 * ended
	 */
	public @Nullable String getOutcome() {
		return this.outcome;
	}

	TraceHeaders headers() {
		return Objects.requireNonNull(getCarrier());
	}

	void ended(String how) {
		this.outcome = how;
	}

}
