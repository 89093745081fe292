package io.rpcnet.internal.cluster;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;

import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;

import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeMetadata;
import io.rpcnet.cluster.NodeMetadataContributor;
import io.rpcnet.cluster.NodeProperties;
import io.rpcnet.cluster.NodeState;

/**
 * Creates the description of this node from properties and contributors.
 */
public final class NodeDescriber {

	private NodeDescriber() {
	}

	/**
	 * Read the description from the properties of an application.
	 * @param properties the properties of the node
	 * @param environment has name and version of the application
	 * @return a node with a new id, in the state {@link NodeState#STARTING}
	 */
	public static Node describe(NodeProperties properties, Environment environment) {
		String application = environment.getProperty("spring.application.name", "");
		return NodePropertiesReader.read(properties, UUID.randomUUID().toString(),
				application.isBlank() ? "application" : application,
				environment.getProperty("spring.application.version"));
	}

	/**
	 * Read a description that comes from outside of the cluster.
	 * @param description the bytes
	 * @return the node, or null if they cannot be read
	 */
	public static @Nullable Node read(byte[] description) {
		Node read = new NodeCodec().decode("unreadable", "", ByteBuffer.wrap(description));
		boolean valid = read.state() != NodeState.UNREADABLE && NodePropertiesReader.isLabel(read.label())
				&& NodePropertiesReader.isWeight(read.weight())
				&& read.tags()
					.entrySet()
					.stream()
					.allMatch((tag) -> NodePropertiesReader.isTag(tag.getKey(), tag.getValue()));
		return valid ? read : null;
	}

	/**
	 * Add what the parts of an application contribute.
	 * @param node the node as its properties describe it
	 * @param contributors add addresses, contracts, tags and entries
	 * @return the node in the state {@link NodeState#UP}
	 */
	public static Node complete(Node node, List<NodeMetadataContributor> contributors) {
		NodeMetadata metadata = new NodeMetadata(node.tags(), node.entries());
		contributors.forEach((contributor) -> contributor.contribute(metadata));
		return metadata.addTo(node.toBuilder().state(NodeState.UP)).build();
	}

}
