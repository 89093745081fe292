package io.rpcnet.client;

import java.util.function.Supplier;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.internal.operations.MembershipLookup;
import io.rpcnet.internal.server.route.RouteTable;
import io.rpcnet.internal.wire.CallerIntroduction;

/**
 * Determines how this node introduces itself on each new connection.
 */
final class CallerIntroductions implements Supplier<CallerIntroduction> {

	private final MembershipLookup membership;

	private final boolean countsItself;

	CallerIntroductions(RpcClientProperties properties, ConfigurableListableBeanFactory beans) {
		this.membership = new MembershipLookup(beans);
		// Only nodes of the same cluster can query this one, and only through a listener
		this.countsItself = properties.discovery() == RpcClientProperties.Discovery.GOSSIP
				&& properties.directors().isEmpty() && this.membership.isDefined()
				&& beans.getBeanNamesForType(RouteTable.class, true, false).length > 0;
	}

	@Override
	public CallerIntroduction get() {
		if (this.countsItself) {
			return CallerIntroduction.COUNTING_MEMBER;
		}
		ClusterMembership member = this.membership.find();
		return (member != null) ? new CallerIntroduction(false, member.self().id()) : CallerIntroduction.EXTERNAL;
	}

}
