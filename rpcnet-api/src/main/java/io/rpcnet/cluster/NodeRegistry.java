package io.rpcnet.cluster;

import java.util.List;
import java.util.Map;

/**
 * The nodes of the cluster, as this node currently sees them. Thread-safe; no method
 * blocks.
 *
 * @since 0.1.0
 */
public interface NodeRegistry {

	/**
	 * Return all nodes, this one included.
	 * @return an immutable list, sorted by label, then by id
	 */
	List<Node> all();

	/**
	 * Return the nodes that have all of the given tags.
	 * @param tags the value of each tag by name; empty for all nodes
	 * @return an immutable list, sorted as {@link #all()}
	 */
	default List<Node> withTags(Map<String, String> tags) {
		return all().stream().filter((node) -> node.hasTags(tags)).toList();
	}

}
