package io.rpcnet.internal.call;

import org.jspecify.annotations.Nullable;

import io.rpcnet.CallLabels;
import io.rpcnet.RpcStatus;
import io.rpcnet.cluster.Node;

/**
 * What a monitor can find out about a call that has ended.
 */
public interface MonitoredCall {

	/**
	 * Return the id that both sides write to their logs.
	 * @return the id
	 */
	String requestId();

	/**
	 * Return the labels that logs use for the call.
	 * @return the service, the method and the other side
	 */
	CallLabels labels();

	/**
	 * Return the total size of the request payloads.
	 * @return the size in bytes, without metadata
	 */
	long requestBytes();

	/**
	 * Return the total size of the response payloads.
	 * @return the size in bytes, without metadata
	 */
	long responseBytes();

	/**
	 * Return whether the handler has failed the call with a 4xx status of HTTP.
	 * @return whether the failure is the caller's fault, whatever its status
	 */
	default boolean isCallersFault() {
		return false;
	}

	/** Return whether this is an incoming call whose caller receives no response. */
	default boolean hidesFailure() {
		return false;
	}

	/** Return whether this is an incoming call that was cancelled or has timed out. */
	default boolean isAbandoned() {
		return false;
	}

	/** Return the route that the caller has named, which may be any string. */
	String requestedRoute();

	/** Return when the call began, in nanoseconds of {@code System.nanoTime()}. */
	long started();

	/**
	 * Return the caller of an incoming or forwarded call, or null if it reports its calls
	 * itself.
	 */
	RpcPeer.@Nullable Name callerName();

	/** Return the node that an outgoing call was last sent to, or null. */
	default @Nullable Node node() {
		return null;
	}

	/** Return the labels of the incoming call whose handler makes this call, or null. */
	default @Nullable CallLabels handler() {
		return null;
	}

	/**
	 * Classify the failure of this call.
	 * @return the failure, or null if it is a normal outcome
	 */
	@Nullable CallFailure classify(RpcStatus status, @Nullable Throwable cause);

	/** Report that the handler of this call is blocking an event loop. */
	default void reportBlocking(Thread loop) {
	}

}
