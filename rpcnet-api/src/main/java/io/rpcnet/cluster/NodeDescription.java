package io.rpcnet.cluster;

import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * The part of this node's description that can change while it runs. All other nodes
 * receive a change within a second, as a {@link NodeUpdated}. Thread-safe; no method
 * blocks.
 * <p>
 * A change that makes the description too long for others to read is not applied, and
 * throws an {@link IllegalArgumentException}.
 *
 * @since 0.1.0
 */
public interface NodeDescription {

	/**
	 * Return this node with its current description.
	 * @return the node
	 */
	Node node();

	/**
	 * Change the share of calls that this node receives.
	 * @param weight a number from 1 to 10,000, relative to other nodes
	 * @return the changed node
	 */
	Node changeWeight(int weight);

	/**
	 * Change tags, by which callers can select this node. Other tags stay.
	 * @param tags the value of each tag, or null to remove it
	 * @return the changed node
	 */
	Node changeTags(Map<String, @Nullable String> tags);

	/**
	 * Change entries, which are data of the application that RpcNet does not interpret.
	 * Other entries stay.
	 * @param entries the text of each entry, or null to remove it
	 * @return the changed node
	 */
	Node changeEntries(Map<String, @Nullable String> entries);

}
