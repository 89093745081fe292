package io.rpcnet.internal.export;

import reactor.core.publisher.Mono;

import io.rpcnet.RpcContract;
import io.rpcnet.RpcMethod;

/**
 * Reports the health of a node. Every node with an RPC listener has this service.
 */
@RpcContract(name = "rpcnet.Health")
public interface Health {

	/**
	 * Return that the node is healthy, which it is if it responds.
	 * @return its health
	 */
	@RpcMethod(idempotent = true)
	Mono<Status> health();

	/**
	 * Return whether the node is up and sees enough workers.
	 * @return its readiness
	 */
	@RpcMethod(idempotent = true)
	Mono<Readiness> ready();

	/**
	 * The health of a node.
	 *
	 * @param healthy always true, as the node has responded
	 * @param version the version of the application, or {@code unknown}
	 * @param uptimeSeconds how long the application has been up
	 */
	record Status(boolean healthy, String version, long uptimeSeconds) {

	}

	/**
	 * The readiness of a node.
	 *
	 * @param ready whether the node is up and enough workers are available
	 * @param workersAvailable how many workers can be called, including this node if it
	 * is a worker
	 * @param clusterSize how many nodes the cluster has, including this one
	 */
	record Readiness(boolean ready, int workersAvailable, int clusterSize) {

	}

}
