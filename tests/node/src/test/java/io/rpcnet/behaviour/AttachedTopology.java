package io.rpcnet.behaviour;

import java.util.ArrayList;
import java.util.List;

import io.rpcnet.Relay;
import io.rpcnet.transport.RpcServer;

/**
 * An external caller calls through a director, to which the workers are attached.
 */
public class AttachedTopology extends DirectorTopology {

	@Override
	public TestNode startDirector(TestNodes nodes, List<String> more) {
		List<String> arguments = new ArrayList<>(more);
		arguments.addAll(List.of("--rpcnet.director.attach.[*.example.com]=behaviour.*",
				"--rpcnet.director.attach.[*.other.example.com]=behaviour.*",
				"--rpcnet.director.withhold-tokens=true"));
		return super.startDirector(nodes, arguments);
	}

	@Override
	public List<String> connectWorker(TestNode router, Relay link) {
		link.leadTo(router.bean(RpcServer.class).address().getPort());
		return List.of("--rpcnet.node.attach-to=127.0.0.1:" + link.port());
	}

}
