package io.rpcnet.service;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;

import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.cluster.NodeProperties;
import io.rpcnet.internal.server.LabelSource;

/**
 * Supplies the label of this node, or null if it has none. Membership is looked up on
 * first use, because it depends on the listener, and only once, because each HTTP request
 * needs the label.
 */
final class NodeLabel implements LabelSource {

	private final ObjectProvider<ClusterMembership> memberships;

	private final NodeProperties node;

	private volatile @Nullable LabelSource source;

	NodeLabel(ObjectProvider<ClusterMembership> memberships, NodeProperties node) {
		this.memberships = memberships;
		this.node = node;
	}

	@Override
	public @Nullable String label() {
		LabelSource known = this.source;
		if (known == null) {
			ClusterMembership membership = this.memberships.getIfAvailable();
			known = (membership != null) ? () -> membership.self().label() : this.node::label;
			this.source = known;
		}
		return known.label();
	}

}
