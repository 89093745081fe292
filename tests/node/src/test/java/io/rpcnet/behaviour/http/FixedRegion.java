package io.rpcnet.behaviour.http;

import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

import org.springframework.context.ConfigurableApplicationContext;

import io.rpcnet.NodesExtension;
import io.rpcnet.behaviour.Ledger;
import io.rpcnet.behaviour.TestNodes;
import io.rpcnet.client.FixedMembership;
import io.rpcnet.cluster.Node;
import io.rpcnet.transport.RpcServer;

/**
 * Nodes without TLS and gossip, whose workers a test adds and removes at once.
 */
final class FixedRegion implements AutoCloseable {

	private final NodesExtension nodes = NodesExtension.withFixedMembership();

	private final Ledger ledger;

	FixedRegion(Ledger ledger) {
		this.ledger = ledger;
	}

	ConfigurableApplicationContext start(Class<?> application, String label, String... arguments) {
		return this.nodes.start(application,
				(builder) -> builder.properties("rpcnet.node.label=" + label)
					.initializers((starting) -> starting.getBeanFactory().registerSingleton("ledger", this.ledger)),
				arguments);
	}

	/** Start a node that offers its contracts over HTTP. */
	ConfigurableApplicationContext start(Class<?> application, WebStack stack, String... more) {
		return start(application, "web",
				Stream.concat(stack.arguments().stream(), Stream.of(more)).toArray(String[]::new));
	}

	ConfigurableApplicationContext startDirector(WebStack stack, String... more) {
		return start(TestNodes.DirectorApplication.class, stack,
				Stream
					.concat(Stream.of("--rpcnet.node.role=director", "--rpcnet.director.forward=behaviour.*"),
							Stream.of(more))
					.toArray(String[]::new));
	}

	/** Add a worker to the cluster, each time as a new member. */
	Node join(ConfigurableApplicationContext worker, String contract) {
		return join(worker.getBean(RpcServer.class).advertisedAddress(), contract);
	}

	Node join(String address, String contract) {
		Node node = FixedMembership.node(UUID.randomUUID().toString(), address, Map.of(), contract);
		this.nodes.membership().join(node);
		return node;
	}

	void leave(Node node) {
		this.nodes.membership().leave(node);
	}

	void leaveAll() {
		this.nodes.membership().nodes().all().forEach(this::leave);
	}

	@Override
	public void close() {
		this.nodes.close();
	}

}
