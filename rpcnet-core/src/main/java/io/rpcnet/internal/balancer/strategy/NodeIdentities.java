package io.rpcnet.internal.balancer.strategy;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.rpcnet.cluster.Node;
import io.rpcnet.internal.cluster.AttachedMembers;

/**
 * Decides which nodes a call with the tag {@value #TAG} reaches. An attached worker has
 * the names in its certificate. A member chooses its tags itself, so it cannot have a
 * name that is granted to attached workers.
 *
 * @param reserved tests whether a name is granted to attached workers
 */
public record NodeIdentities(Predicate<String> reserved) {

	/** The name of the tag. */
	public static final String TAG = "identity";

	public static final NodeIdentities UNRESERVED = new NodeIdentities((identity) -> false);

	/** The entry of an attached worker with its granted names, one on each line. */
	private static final String NAMES = "rpcnet.identities";

	/**
	 * Return the entries of an attached worker.
	 * @param names the names in its certificate that a grant covers
	 * @return the entries for its node
	 */
	public static Map<String, String> entries(List<String> names) {
		return names.isEmpty() ? Map.of() : Map.of(NAMES, String.join("\n", names));
	}

	/** Return the values of the tag that reach a node. */
	Stream<String> of(Node node) {
		Stream<String> tag = Stream.ofNullable(node.tags().get(TAG));
		return AttachedMembers.isAttached(node)
				? Stream.concat(tag, node.entries().getOrDefault(NAMES, "").lines()).distinct()
				: tag.filter(this.reserved.negate());
	}

	/** Return whether a node has the tags that a call requires. */
	public boolean matches(Node node, Map<String, String> tags) {
		String identity = tags.get(TAG);
		return (identity == null || of(node).anyMatch(identity::equals)) && node.hasTags(others(tags));
	}

	/** Return the tags of a call without the identity. */
	static Map<String, String> others(Map<String, String> tags) {
		if (!tags.containsKey(TAG)) {
			return tags;
		}
		if (tags.size() == 1) {
			return Map.of();
		}
		Map<String, String> others = new HashMap<>(tags);
		others.remove(TAG);
		return others;
	}

}
