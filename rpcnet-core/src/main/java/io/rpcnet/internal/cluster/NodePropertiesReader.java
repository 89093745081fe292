package io.rpcnet.internal.cluster;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeProperties;
import io.rpcnet.cluster.NodeState;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.settings.PropertyChecks;

/**
 * Reads the properties of this node, and rejects impossible values.
 */
public final class NodePropertiesReader {

	private static final String PRINTABLE = "Expected 1 to %d printable characters.";

	private static final int SHORT_ID = 6;

	private static final int MAX_LABEL = 128;

	private static final int MAX_WEIGHT = 10_000;

	static final String WEIGHT = "Expected a number from 1 to %d.".formatted(MAX_WEIGHT);

	static final String TAGS = "Expected a name and a value without spaces, commas or equals signs, because callers select nodes by 'name=value,…'.";

	private static final Pattern TAG = Pattern.compile("[^\\s,=]+");

	private NodePropertiesReader() {
	}

	static Node read(NodeProperties node, String id, String application, @Nullable String version) {
		String shown = (node.label() != null) ? node.label() : defaultLabel(application, id);
		PropertyChecks.require(node.label() == null || isLabel(shown), "rpcnet.node.label", shown,
				PRINTABLE.formatted(MAX_LABEL));
		PropertyChecks.require(isLabel(shown), "spring.application.name", application,
				PRINTABLE.formatted(MAX_LABEL - SHORT_ID - 1)
						+ " The label of the node starts with this name, unless 'rpcnet.node.label' is set.");
		PropertyChecks.require(isWeight(node.weight()), "rpcnet.node.weight", node.weight(), WEIGHT);
		node.tags()
			.forEach((name, value) -> PropertyChecks.require(isTag(name, value), "rpcnet.node.tags." + name, value,
					TAGS));
		return Node.builder(id, shown)
			.role(node.role())
			.state(NodeState.STARTING)
			.zone(node.zone())
			.region(node.region())
			.weight(node.weight())
			.applicationVersion(version)
			.tags(tags(node))
			.application(application)
			.build();
	}

	private static Map<String, String> tags(NodeProperties node) {
		Map<String, String> tags = new LinkedHashMap<>(node.tags());
		// A client fails to start if it requests a tag that is not valid
		if (node.zone() != null && isTag("zone", node.zone())) {
			tags.putIfAbsent("zone", node.zone());
		}
		return tags;
	}

	private static String defaultLabel(String application, String id) {
		return application + "-" + id.substring(0, Math.min(SHORT_ID, id.length()));
	}

	/**
	 * Return the label of a node without the part that changes with each restart.
	 */
	static String stableName(Node node) {
		String application = node.application();
		return (application != null && node.label().equals(defaultLabel(application, node.id()))) ? application
				: node.label();
	}

	static boolean isLabel(String label) {
		return !label.isBlank() && label.length() <= MAX_LABEL && Printable.isPrintable(label);
	}

	static boolean isWeight(int weight) {
		return weight >= 1 && weight <= MAX_WEIGHT;
	}

	/**
	 * Return whether callers can select nodes by a tag.
	 * @param name its name
	 * @param value its value
	 * @return false if it is empty, or has a space, a comma or an equals sign
	 */
	public static boolean isTag(String name, String value) {
		return TAG.matcher(name).matches() && TAG.matcher(value).matches();
	}

}
