package io.rpcnet.cluster;

/**
 * What a node does in the cluster.
 *
 * @since 0.1.0
 */
public enum NodeRole {

	/** Hosts services. */
	WORKER,

	/** Hosts the entry point that forwards calls to workers. */
	DIRECTOR,

	/** Hosts services and calls others. */
	PEER,

	/** Calls others and hosts nothing. */
	CLIENT

}
