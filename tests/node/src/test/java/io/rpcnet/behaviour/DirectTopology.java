package io.rpcnet.behaviour;

/**
 * The caller is a member, and calls other members directly.
 */
public class DirectTopology implements Topology {

	@Override
	public TestNode startRouter(TestNodes nodes) {
		return nodes.start(TestNodes.CallerApplication.class, "caller", "--rpcnet.node.role=client",
				"--rpcnet.cluster.enabled=true",
				"--rpcnet.client.contracts.[behaviour.Jobs].peer-identities=*.example.com");
	}

	@Override
	public Clients caller(TestNodes nodes, TestNode router, TestNode worker) {
		return router::bean;
	}

}
