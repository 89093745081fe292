package io.rpcnet.internal.cluster.metadata;

/**
 * Contributes to the metadata that this node publishes to the cluster. All beans of this
 * type are called, in order, when membership starts.
 */
@FunctionalInterface
public interface NodeMetadataContributor {

	/**
	 * Add to the description of this node.
	 * @param metadata the description, which must not exceed 16 KiB when encoded
	 */
	void contribute(NodeMetadata metadata);

}
