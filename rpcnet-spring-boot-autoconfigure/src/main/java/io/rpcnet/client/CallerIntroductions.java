package io.rpcnet.client;

import java.util.function.Supplier;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.internal.server.route.RouteTable;
import io.rpcnet.internal.wire.CallerIntroduction;

/**
 * Determines how this node introduces itself on each new connection.
 */
final class CallerIntroductions implements Supplier<CallerIntroduction> {

	private final ConfigurableListableBeanFactory beans;

	private final String[] memberships;

	private final boolean countsItself;

	CallerIntroductions(RpcClientProperties properties, ConfigurableListableBeanFactory beans) {
		this.beans = beans;
		this.memberships = beans.getBeanNamesForType(ClusterMembership.class, true, false);
		// Only nodes of the same cluster can query this one, and only through a listener
		this.countsItself = properties.discovery() == RpcClientProperties.Discovery.GOSSIP
				&& properties.directors().isEmpty() && this.memberships.length > 0
				&& beans.getBeanNamesForType(RouteTable.class, true, false).length > 0;
	}

	@Override
	public CallerIntroduction get() {
		if (this.countsItself) {
			return CallerIntroduction.COUNTING_MEMBER;
		}
		for (String name : this.memberships) {
			// Runs on an event loop, which must not create the bean or wait for it
			if (this.beans.containsSingleton(name)
					&& this.beans.getSingleton(name) instanceof ClusterMembership membership) {
				return new CallerIntroduction(false, membership.self().id());
			}
		}
		return CallerIntroduction.EXTERNAL;
	}

}
