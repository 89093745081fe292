package io.rpcnet.internal.cluster;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.rpcnet.cluster.ClusterProperties;
import io.rpcnet.internal.net.HostAndPort;
import io.rpcnet.internal.tls.TlsContext;

/**
 * The settings of gossip, checked and with defaults applied.
 *
 * @param address the address to bind; port 0 for any free one
 * @param anyPortInstead whether to bind any free port if the given one is taken
 * @param advertisedAddress the host that others connect to, or null for the bound one
 * @param advertisedPort the port that others connect to, or null for the bound one
 * @param seeds the addresses of members to join through
 * @param earlier earlier addresses of members, which are asked as well
 * @param neighbours the members that are known without seeds, or null
 * @param startup whether the start waits for another member
 * @param startupTimeout how long it waits
 * @param namespace the name of the cluster
 * @param tls the TLS of both directions, or null for plain text
 */
public record MembershipSettings(InetSocketAddress address, boolean anyPortInstead, @Nullable String advertisedAddress,
		@Nullable Integer advertisedPort, List<HostAndPort> seeds, EarlierMembers earlier,
		@Nullable Neighbours neighbours, ClusterProperties.Startup startup, Duration startupTimeout, String namespace,
		@Nullable TlsContext tls) {

	/**
	 * Return the same settings for a node that looks for no other one.
	 */
	public MembershipSettings alone() {
		return new MembershipSettings(this.address, this.anyPortInstead, this.advertisedAddress, this.advertisedPort,
				List.of(), List::of, null, this.startup, this.startupTimeout, this.namespace, this.tls);
	}

}
