package io.rpcnet.cluster;

/**
 * Adds to what this node publishes about itself. All beans of this type are called, in
 * order, when membership starts.
 *
 * @since 0.1.0
 */
@FunctionalInterface
public interface NodeMetadataContributor {

	/**
	 * Add to the description of this node.
	 * @param metadata the description, which may have at most 16 KiB when encoded
	 */
	void contribute(NodeMetadata metadata);

}
