package io.rpcnet.internal.server;

import org.jspecify.annotations.Nullable;

/**
 * Provides the label of this node, which is not known yet when the server is created.
 */
@FunctionalInterface
public interface LabelSource {

	/**
	 * Return the label of this node.
	 * @return the label, or null if the node has none
	 */
	@Nullable String label();

}
