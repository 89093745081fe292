package io.rpcnet.cluster;

import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * The part of this node's description that can change while it runs. All other nodes
 * receive a change within about a second, as a {@link NodeUpdated} event. Changes in
 * quick succession are merged, so other nodes may see only the last of them. Thread-safe;
 * no method blocks.
 * <p>
 * A change that makes the description too large for other nodes to read is not applied,
 * and throws an {@link IllegalArgumentException}.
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
	 * Change the load balancing weight, which determines this node's share of calls.
	 * @param weight a number from 1 to 10,000, relative to other nodes
	 * @return the changed node
	 */
	Node changeWeight(int weight);

	/**
	 * Change tags that callers can use to select this node. Other tags are unchanged.
	 * @param tags the tag values by name; a null value removes the tag
	 * @return the changed node
	 */
	Node changeTags(Map<String, @Nullable String> tags);

	/**
	 * Change entries, which are application data that RpcNet does not interpret. Other
	 * entries are unchanged.
	 * @param entries the entry values by name; a null value removes the entry
	 * @return the changed node
	 */
	Node changeEntries(Map<String, @Nullable String> entries);

}
