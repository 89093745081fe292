package io.rpcnet.behaviour.http;

import java.util.List;

import io.rpcnet.Relay;
import io.rpcnet.behaviour.Clients;
import io.rpcnet.behaviour.DirectorTopology;
import io.rpcnet.behaviour.HttpCaller;
import io.rpcnet.behaviour.TestNode;
import io.rpcnet.behaviour.TestNodes;
import io.rpcnet.behaviour.Topology;

/**
 * An HTTP client calls through a director.
 */
class HttpDirectorTopology implements Topology {

	private final WebStack stack;

	private final DirectorTopology workers;

	/**
	 * Create the topology.
	 * @param workers how the director reaches the workers
	 */
	HttpDirectorTopology(WebStack stack, DirectorTopology workers) {
		this.stack = stack;
		this.workers = workers;
	}

	@Override
	public TestNode startRouter(TestNodes nodes) {
		return this.workers.startDirector(nodes, this.stack.arguments());
	}

	@Override
	public List<String> connectWorker(TestNode router, Relay link) {
		return this.workers.connectWorker(router, link);
	}

	@Override
	public Clients caller(TestNodes nodes, TestNode router, TestNode worker) {
		return new HttpCaller(router.context());
	}

}
