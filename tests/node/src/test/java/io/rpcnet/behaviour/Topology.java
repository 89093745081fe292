package io.rpcnet.behaviour;

import java.util.List;

import io.rpcnet.NodesExtension;
import io.rpcnet.Relay;
import io.rpcnet.cluster.ReservedPorts;

/**
 * The path of a call from the caller to a worker. The <em>router</em> is the node that
 * selects the worker and is connected to it: the caller itself, or a director. It lets
 * only certificates for {@code *.example.com} serve {@link Jobs}.
 */
public interface Topology {

	TestNode startRouter(TestNodes nodes);

	/**
	 * Return the clients of the caller.
	 * @param worker the worker that all tests share
	 */
	Clients caller(TestNodes nodes, TestNode router, TestNode worker);

	/**
	 * Place a link between the router and a worker that is about to start. By default,
	 * the worker is a member that advertises the link's port.
	 * @return the command-line arguments of the worker
	 */
	default List<String> connectWorker(TestNode router, Relay link) {
		int port = ReservedPorts.reserve();
		link.leadTo(port);
		return List.of(NodesExtension.seed(router.context()), "--rpcnet.server.port=" + port,
				"--rpcnet.server.advertised-port=" + link.port());
	}

}
