package io.rpcnet.internal.wiring;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

import io.rpcnet.cluster.ClusterMembership;

/**
 * Finds the membership of this node on an event loop, which must not create the bean or
 * wait for it.
 */
public final class MembershipLookup {

	private final ConfigurableListableBeanFactory beans;

	private final String[] names;

	public MembershipLookup(ConfigurableListableBeanFactory beans) {
		this.beans = beans;
		this.names = beans.getBeanNamesForType(ClusterMembership.class, true, false);
	}

	/** Return whether this node has a membership, or is going to have one. */
	public boolean isDefined() {
		return this.names.length > 0;
	}

	/** Return the membership, or null if there is none so far. */
	public @Nullable ClusterMembership find() {
		for (String name : this.names) {
			if (this.beans.containsSingleton(name)
					&& this.beans.getSingleton(name) instanceof ClusterMembership membership) {
				return membership;
			}
		}
		return null;
	}

}
