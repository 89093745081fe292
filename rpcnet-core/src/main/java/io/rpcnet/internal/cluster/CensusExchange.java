package io.rpcnet.internal.cluster;

import org.jspecify.annotations.Nullable;

import io.rpcnet.cluster.Node;
import io.rpcnet.internal.cluster.metadata.Census;

/**
 * Passes a {@link Census} to nodes that join. It is part of the node metadata, which a
 * node fetches once from each member that it adds. A change is not gossiped, because all
 * members observe it themselves. Thread-safe; no method blocks.
 */
public interface CensusExchange {

	/**
	 * Set the census of this node.
	 */
	void offer(Census census);

	/**
	 * Return the census that a member offered when its metadata was last fetched, or
	 * null.
	 */
	@Nullable Census censusOf(Node member);

}
