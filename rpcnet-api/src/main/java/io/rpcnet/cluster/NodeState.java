package io.rpcnet.cluster;

/**
 * The state of a node, as the node itself reports it.
 *
 * @since 0.1.0
 */
public enum NodeState {

	/** Not ready for calls yet. */
	STARTING,

	/** Ready for calls. */
	UP,

	/** Completes its calls, accepts no new ones, and will leave. */
	DRAINING,

	/**
	 * The node sent a description that this node cannot read, as a much newer version
	 * may. It is listed but never called. No node reports this state itself.
	 */
	UNREADABLE

}
