package io.rpcnet.internal.cluster;

import java.net.InetSocketAddress;
import java.util.List;

import io.rpcnet.internal.net.HostAndPort;

/**
 * The members that find each other without seeds, as in development mode. Both methods
 * may block.
 */
public interface Neighbours {

	/**
	 * Announce this node to its neighbours.
	 * @param bound the address of its gossip listener
	 * @return their gossip addresses
	 */
	List<HostAndPort> meet(InetSocketAddress bound);

	/** Return the gossip addresses of the neighbours, without announcing this node. */
	List<HostAndPort> find();

}
