package io.rpcnet;

import java.net.SocketAddress;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/**
 * The MDC keys of a call, except its request id. All calls of one method over one
 * connection share an instance.
 *
 * @param service the contract's name
 * @param method the method's name
 * @param peer the address of the other side, or null when it is unknown
 * @param worker the label of the node that responds, or null when it is unknown
 * @since 0.1.0
 */
@Internal
public record CallLabels(String service, String method, @Nullable String peer, @Nullable String worker) {

	private static final String REQUEST_ID = "request_id";

	/**
	 * The default key of the contract's name. ECS logs use a different key.
	 */
	public static final String SERVICE = "service";

	private static final String METHOD = "method";

	private static final String PEER = "peer";

	private static final String WORKER_ID = "worker_id";

	private static final RpcContext.Scope CLEARS_MDC = CallLabels::clearMdc;

	// Static, as logging is configured for the whole process
	private static volatile String serviceKey = SERVICE;

	/**
	 * Set the MDC key of the contract's name.
	 * @param key the key, {@value #SERVICE} by default
	 */
	public static void useServiceKey(String key) {
		serviceKey = key;
	}

	/**
	 * Format the address of a peer.
	 * @param address the address
	 * @return {@code host:port}
	 */
	public static String peer(SocketAddress address) {
		String text = address.toString();
		return text.startsWith("/") ? text.substring(1) : text;
	}

	/**
	 * Put the keys of a call into this thread's MDC.
	 * @param requestId the id of the call
	 * @return the scope, to be closed on the same thread; it restores the whole MDC
	 */
	public RpcContext.Scope log(String requestId) {
		RpcContext.Scope scope = saveMdc();
		put(requestId);
		return scope;
	}

	/**
	 * Save this thread's MDC, so that the keys that application code adds do not reach
	 * later calls.
	 * @return the scope, to be closed on the same thread; it restores the whole MDC
	 */
	public static RpcContext.Scope saveMdc() {
		Map<String, String> before = MDC.getCopyOfContextMap();
		return (before != null && !before.isEmpty()) ? () -> MDC.setContextMap(before) : CLEARS_MDC;
	}

	/**
	 * Empty this thread's MDC, whose keys may belong to another caller.
	 * @return the scope, to be closed on the same thread; it restores the whole MDC
	 */
	public static RpcContext.Scope hideMdc() {
		RpcContext.Scope scope = saveMdc();
		if (scope != CLEARS_MDC) {
			clearMdc();
		}
		return scope;
	}

	/**
	 * Remove all keys from this thread's MDC.
	 */
	public static void clearMdc() {
		MDC.clear();
	}

	void put(String requestId) {
		MDC.put(REQUEST_ID, requestId);
		MDC.put(serviceKey, this.service);
		MDC.put(METHOD, this.method);
		if (this.peer != null) {
			MDC.put(PEER, this.peer);
		}
		if (this.worker != null) {
			MDC.put(WORKER_ID, this.worker);
		}
	}

	/** Return whether this thread's MDC has the keys of a call, and no others. */
	boolean areOnlyKeys(String requestId) {
		Map<String, String> mdc = MDC.getCopyOfContextMap();
		int keys = 3 + ((this.peer != null) ? 1 : 0) + ((this.worker != null) ? 1 : 0);
		return mdc != null && mdc.size() == keys && requestId.equals(mdc.get(REQUEST_ID));
	}

	static void remove() {
		MDC.remove(REQUEST_ID);
		MDC.remove(serviceKey);
		MDC.remove(METHOD);
		MDC.remove(PEER);
		MDC.remove(WORKER_ID);
	}

}
