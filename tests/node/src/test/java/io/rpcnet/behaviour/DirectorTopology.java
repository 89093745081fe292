package io.rpcnet.behaviour;

import java.util.ArrayList;
import java.util.List;

import io.rpcnet.transport.RpcServer;

/**
 * An external caller calls members through a director.
 */
public class DirectorTopology implements Topology {

	@Override
	public TestNode startRouter(TestNodes nodes) {
		return startDirector(nodes, List.of());
	}

	public TestNode startDirector(TestNodes nodes, List<String> more) {
		List<String> arguments = new ArrayList<>(more);
		arguments.addAll(List.of("--rpcnet.director.contracts.[behaviour.Jobs].peer-identities=*.example.com",
				"--rpcnet.node.role=director", "--rpcnet.director.forward=behaviour.*"));
		return nodes.start(TestNodes.DirectorApplication.class, "director", TestNodes.CA, arguments);
	}

	@Override
	public Clients caller(TestNodes nodes, TestNode router, TestNode worker) {
		return nodes.start(TestNodes.CallerApplication.class, "caller", "--rpcnet.cluster.enabled=false",
				"--rpcnet.client.directors=" + router.bean(RpcServer.class).advertisedAddress())::bean;
	}

}
