package io.rpcnet.lifecycle;

import java.io.IOException;
import java.util.List;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;
import reactor.core.publisher.Mono;

import io.rpcnet.NodesExtension;
import io.rpcnet.Relay;
import io.rpcnet.RpcException;
import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.cluster.Node;
import io.rpcnet.internal.balancer.ClientConnections;
import io.rpcnet.internal.operations.NodeManagement;
import io.rpcnet.transport.RpcServer;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for a member whose RPC address leads to another node, as it does after a crash.
 */
class TakenAddressTests {

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withGossip().properties("rpcnet.client.timeout=1m");

	@AutoClose
	private Relay address;

	private ConfigurableApplicationContext member;

	private ConfigurableApplicationContext caller;

	@BeforeEach
	void callTheMember() throws IOException {
		this.address = new Relay();
		this.member = startAtTheAddress("member");
		this.caller = this.nodes.start(Names.Caller.class, NodesExtension.seed(this.member),
				"--rpcnet.client.wait-for-worker=10ms");
		Awaitility.await()
			.atMost(SOON)
			.ignoreExceptions()
			.until(this.caller.getBean(Names.class)::name, "member"::equals);
	}

	@Test
	void nodeOfAnotherNamespaceExecutesNothing() {
		startAtTheAddress("stranger", "--rpcnet.cluster.namespace=staging");
		assertRejected();
	}

	@ParameterizedTest
	@Tag("slow")
	@ValueSource(booleans = { false, true })
	void nodeOutsideOfTheClusterExecutesNothing(boolean gossip) {
		startAtTheAddress("stranger", "--rpcnet.cluster.enabled=" + gossip);
		assertRejected();
	}

	@Test
	@Tag("slow")
	void membersMayAdvertiseTheSameLoadBalancer() {
		startAtTheAddress("sibling", NodesExtension.seed(this.member));
		Awaitility.await()
			.atMost(SOON)
			.untilAsserted(() -> assertThat(this.caller.getBean(ClientConnections.class).all()).hasSize(2)
				.allMatch(ClientConnections.Connection::connected));
	}

	private ConfigurableApplicationContext startAtTheAddress(String label, String... arguments) {
		this.address.cut();
		ConfigurableApplicationContext node = this.nodes.start(Names.Server.class, (builder) -> builder
			.properties("rpcnet.node.label=" + label, "rpcnet.server.advertised-port=" + this.address.port()),
				arguments);
		this.address.leadTo(node.getBean(RpcServer.class).address().getPort());
		return node;
	}

	private void assertRejected() {
		Node intended = this.member.getBean(ClusterMembership.class).self();
		Mono<byte[]> ofOperator = this.caller.getBean(NodeManagement.class)
			.others()
			.ask(intended, "test.Names.name", new byte[0], null);
		for (Mono<?> call : List.of(this.caller.getBean(Names.class).nameLater(), ofOperator)) {
			Awaitility.await()
				.atMost(SOON)
				.untilAsserted(() -> assertThatExceptionOfType(RpcException.class).isThrownBy(call::block)
					.withMessageContaining("Another node has the address"));
		}
	}

}
