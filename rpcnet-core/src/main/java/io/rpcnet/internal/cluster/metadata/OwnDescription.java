package io.rpcnet.internal.cluster.metadata;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.util.Assert;

import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeState;

/**
 * The description that this node publishes: its properties, later changes, and the
 * additions of each {@link NodeMetadataContributor}.
 */
public final class OwnDescription {

	private final Supplier<List<NodeMetadataContributor>> contributors;

	/** The settings and later changes, without the additions of contributors. */
	private volatile Node template;

	private volatile @Nullable Census census;

	public OwnDescription(Node template, Supplier<List<NodeMetadataContributor>> contributors) {
		this.template = template;
		this.contributors = contributors;
	}

	public Node template() {
		return this.template;
	}

	/**
	 * Set the census that is encoded with the description.
	 * @return whether it has changed
	 */
	public boolean changeCensus(Census census) {
		boolean changed = !census.equals(this.census);
		this.census = census;
		return changed;
	}

	/**
	 * Ask the contributors, and return the complete description of a node that is up.
	 * @throws FailureAnalyzedException if it is too long for others to read
	 */
	public Node complete() {
		Node complete = NodeDescriber.complete(this.template, this.contributors.get());
		encode(complete);
		encode(withLongestState(complete));
		return complete;
	}

	// Leaves room for the state, so that a change of it never fails
	private static Node withLongestState(Node node) {
		return node.toBuilder().state(NodeState.DRAINING).build();
	}

	/**
	 * Encode a description of this node.
	 * @throws FailureAnalyzedException if it is too long for others to read
	 */
	public byte[] encode(Node self) {
		Census census = this.census;
		byte[] metadata = (census != null) ? NodeCodec.encode(self, census) : NodeCodec.encode(self);
		if (metadata.length <= NodeCodec.MAX_LENGTH) {
			return metadata;
		}
		int contracts = metadata.length - NodeCodec.encode(self.toBuilder().contracts(List.of()).build()).length;
		int tags = metadata.length - NodeCodec.encode(self.toBuilder().tags(Map.of()).build()).length;
		throw new FailureAnalyzedException(
				("The description that this node sends to other nodes is %d bytes, but the limit is %d: %d "
						+ "contracts take %d bytes, %d tags take %d, and everything else takes %d.")
					.formatted(metadata.length, NodeCodec.MAX_LENGTH, self.contracts().size(), contracts,
							self.tags().size(), tags, metadata.length - contracts - tags),
				"Export fewer contracts from this application, or shorten 'rpcnet.node.tags'.");
	}

	/**
	 * Apply a change to the current description, and to the settings for the next start.
	 * @return the changed description
	 * @throws IllegalArgumentException if it would be too long; nothing changes then
	 */
	public Node change(Node current, UnaryOperator<Node> change) {
		Node changed = change.apply(current);
		int length = NodeCodec.encode(withLongestState(changed)).length;
		Assert.isTrue(length <= NodeCodec.MAX_LENGTH,
				() -> ("The description of this node would be %d bytes, but other nodes "
						+ "accept at most %d: shorten it by %d bytes.")
					.formatted(length, NodeCodec.MAX_LENGTH, length - NodeCodec.MAX_LENGTH));
		this.template = change.apply(this.template);
		return changed;
	}

}
