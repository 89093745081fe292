package io.rpcnet.internal.security;

/**
 * Listens to refused calls.
 */
@FunctionalInterface
public interface RejectedCallListener {

	/**
	 * Record a refused call. Several threads may call this at once, among them event
	 * loops: it must not block.
	 * @param call the call
	 */
	void rejected(RejectedCall call);

}
