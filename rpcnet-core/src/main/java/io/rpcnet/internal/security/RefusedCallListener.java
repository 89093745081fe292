package io.rpcnet.internal.security;

/**
 * Listens to refused calls.
 */
@FunctionalInterface
public interface RefusedCallListener {

	/**
	 * Record a refused call. Several threads may call this at once, among them event
	 * loops: it must not block.
	 * @param call the call
	 */
	void refused(RefusedCall call);

}
