package io.rpcnet.internal.security;

/**
 * Listens to rejected calls.
 */
@FunctionalInterface
public interface RejectedCallListener {

	/**
	 * Record a rejected call. Several threads may call this at once, among them event
	 * loops: it must not block.
	 * @param call the call
	 */
	void rejected(RejectedCall call);

}
