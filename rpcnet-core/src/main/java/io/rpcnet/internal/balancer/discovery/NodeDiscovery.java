package io.rpcnet.internal.balancer.discovery;

import java.util.List;

import io.rpcnet.cluster.ClusterMembership;

/**
 * Finds nodes to call for an application that is not a member of their cluster.
 */
@FunctionalInterface
public interface NodeDiscovery {

	/**
	 * Follow the instances of services as they come and go.
	 * @param contracts the contracts, each with the service that exports it
	 * @return the instances, presented as the members of a cluster
	 */
	ClusterMembership follow(List<ServedContract> contracts);

	/**
	 * A contract and the service that exports it.
	 *
	 * @param name the contract's name
	 * @param version its version
	 * @param serviceId the id of the service
	 * @param port the RPC port of instances that do not announce one
	 */
	record ServedContract(String name, int version, String serviceId, int port) {

	}

}
