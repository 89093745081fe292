package io.rpcnet.internal.cluster;

import java.util.List;

import io.rpcnet.internal.net.HostAndPort;

/**
 * Provides earlier addresses of members, through which a node can join when its seeds do
 * not return.
 */
@FunctionalInterface
public interface EarlierMembers {

	/**
	 * Return addresses at which members were recently seen.
	 * @return addresses for gossip, some of which may now belong to other processes
	 */
	List<HostAndPort> addresses();

}
