package io.rpcnet.behaviour.http;

import java.util.List;
import java.util.stream.Stream;

import io.rpcnet.Relay;
import io.rpcnet.behaviour.Clients;
import io.rpcnet.behaviour.DirectTopology;
import io.rpcnet.behaviour.HttpCaller;
import io.rpcnet.behaviour.TestNode;
import io.rpcnet.behaviour.TestNodes;

/**
 * An HTTP client calls the first worker directly. The router only observes the cluster.
 */
class HttpDirectTopology extends DirectTopology {

	private final WebStack stack;

	HttpDirectTopology(WebStack stack) {
		this.stack = stack;
	}

	@Override
	public List<String> connectWorker(TestNode router, Relay link) {
		return Stream.concat(super.connectWorker(router, link).stream(), this.stack.arguments().stream()).toList();
	}

	@Override
	public Clients caller(TestNodes nodes, TestNode router, TestNode worker) {
		return new HttpCaller(worker.context());
	}

}
