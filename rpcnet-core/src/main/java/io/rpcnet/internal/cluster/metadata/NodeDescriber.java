package io.rpcnet.internal.cluster.metadata;

import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;

import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeProperties;
import io.rpcnet.cluster.NodeState;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.settings.PropertyChecks;

/**
 * Creates the description of this node from properties and contributors, and rejects
 * impossible values in descriptions.
 */
public final class NodeDescriber {

	private static final String PRINTABLE = "Expected 1 to %d printable characters.";

	private static final int SHORT_ID = 6;

	private static final int MAX_LABEL = 128;

	private static final int MAX_WEIGHT = 10_000;

	static final String WEIGHT = "Expected a number from 1 to %d.".formatted(MAX_WEIGHT);

	static final String TAGS = "Expected a name and a value without spaces, commas or equals signs, because callers select nodes by 'name=value,…'.";

	private static final Pattern TAG = Pattern.compile("[^\\s,=]+");

	private NodeDescriber() {
	}

	/**
	 * Read the description from the properties of an application.
	 * @param node the properties of the node
	 * @param environment has name and version of the application
	 * @return a node with a new id, in the state {@link NodeState#STARTING}
	 */
	public static Node describe(NodeProperties node, Environment environment) {
		String id = UUID.randomUUID().toString();
		String name = environment.getProperty("spring.application.name", "");
		String application = name.isBlank() ? "application" : name;
		String shown = (node.label() != null) ? node.label() : defaultLabel(application, id);
		PropertyChecks.require(node.label() == null || isLabel(shown), "rpcnet.node.label", shown,
				PRINTABLE.formatted(MAX_LABEL));
		PropertyChecks.require(isLabel(shown), "spring.application.name", application,
				PRINTABLE.formatted(MAX_LABEL - SHORT_ID - 1)
						+ " The label of the node starts with this name, unless 'rpcnet.node.label' is set.");
		PropertyChecks.require(isWeight(node.weight()), "rpcnet.node.weight", node.weight(), WEIGHT);
		node.tags()
			.forEach((tag, value) -> PropertyChecks.require(isTag(tag, value), "rpcnet.node.tags." + tag, value, TAGS));
		return Node.builder(id, shown)
			.role(node.role())
			.state(NodeState.STARTING)
			.zone(node.zone())
			.region(node.region())
			.weight(node.weight())
			.applicationVersion(environment.getProperty("spring.application.version"))
			.tags(tags(node))
			.application(application)
			.build();
	}

	/**
	 * Read a description that comes from outside of the cluster.
	 * @param description the bytes
	 * @return the node, or null if they cannot be read
	 */
	public static @Nullable Node read(byte[] description) {
		Node read = NodeCodec.decode("unreadable", "", ByteBuffer.wrap(description));
		boolean valid = read.state() != NodeState.UNREADABLE && isLabel(read.label()) && isWeight(read.weight())
				&& read.tags().entrySet().stream().allMatch((tag) -> isTag(tag.getKey(), tag.getValue()));
		return valid ? read : null;
	}

	/**
	 * Add what the parts of an application contribute.
	 * @param node the node as its properties describe it
	 * @param contributors add addresses, contracts and entries
	 * @return the node in the state {@link NodeState#UP}
	 */
	public static Node complete(Node node, List<NodeMetadataContributor> contributors) {
		NodeMetadata metadata = new NodeMetadata(node.entries());
		contributors.forEach((contributor) -> contributor.contribute(metadata));
		return metadata.addTo(node.toBuilder().state(NodeState.UP)).build();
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
	public static String stableName(Node node) {
		String application = node.application();
		return (application != null && node.label().equals(defaultLabel(application, node.id()))) ? application
				: node.label();
	}

	private static boolean isLabel(String label) {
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
