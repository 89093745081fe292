package io.rpcnet.internal.cluster.metadata;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.UnaryOperator;

import org.jspecify.annotations.Nullable;
import org.springframework.util.Assert;

import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeDescription;

/**
 * Validates the changes of a {@link NodeDescription}, for members and attached workers.
 */
public interface ChangeableDescription extends NodeDescription {

	/**
	 * Apply a valid change, and publish the result.
	 * @return the changed node
	 */
	Node change(UnaryOperator<Node> change);

	@Override
	default Node changeWeight(int weight) {
		Assert.isTrue(NodeDescriber.isWeight(weight),
				() -> "'weight' is %d. %s".formatted(weight, NodeDescriber.WEIGHT));
		return change((node) -> node.toBuilder().weight(weight).build());
	}

	@Override
	default Node changeTags(Map<String, @Nullable String> tags) {
		tags.forEach((name, value) -> Assert.isTrue(NodeDescriber.isTag(name, (value != null) ? value : name),
				() -> "The tag '%s' is '%s'. %s".formatted(name, value, NodeDescriber.TAGS)));
		return change((node) -> node.toBuilder().tags(merge(node.tags(), tags)).build());
	}

	@Override
	default Node changeEntries(Map<String, @Nullable String> entries) {
		return change((node) -> node.toBuilder().entries(merge(node.entries(), entries)).build());
	}

	// A null value removes the name
	private static Map<String, String> merge(Map<String, String> before, Map<String, @Nullable String> changes) {
		Map<String, String> after = new LinkedHashMap<>(before);
		changes.forEach((name, value) -> after.compute(name, (key, old) -> value));
		return after;
	}

}
