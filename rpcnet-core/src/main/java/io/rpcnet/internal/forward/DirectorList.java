package io.rpcnet.internal.forward;

import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeRole;
import io.rpcnet.cluster.NodeState;
import io.rpcnet.internal.connection.control.Attachment;

/**
 * The directors of the cluster, as they are announced to attached workers and clients.
 * Thread-safe.
 */
final class DirectorList {

	private final ClusterMembership membership;

	private Attachment.@Nullable Confirmation confirmation;

	DirectorList(ClusterMembership membership) {
		this.membership = membership;
	}

	/**
	 * Follow the directors.
	 * @param listener receives the list after each event of a director
	 */
	void onChange(Consumer<Attachment.Confirmation> listener) {
		this.membership.addListener((event) -> {
			if (event.node().role() == NodeRole.DIRECTOR) {
				listener.accept(read());
			}
		});
	}

	/** Return the current list. */
	synchronized Attachment.Confirmation confirmation() {
		return (this.confirmation != null) ? this.confirmation : read();
	}

	private synchronized Attachment.Confirmation read() {
		String self = this.membership.self().id();
		Set<String> up = this.membership.nodes()
			.all()
			.stream()
			.filter((node) -> node.role() == NodeRole.DIRECTOR && node.state() == NodeState.UP)
			.map(Node::id)
			.collect(Collectors.toSet());
		this.confirmation = Attachment.Confirmation.of(self, up);
		return this.confirmation;
	}

}
