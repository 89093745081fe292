package io.rpcnet.internal.call;

import io.rpcnet.CallLabels;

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

}
