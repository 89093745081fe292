package io.rpcnet.internal.cluster.metadata;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.core.io.ClassPathResource;

import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeContract;
import io.rpcnet.cluster.NodeRole;
import io.rpcnet.cluster.NodeState;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that {@link NodeCodec} reads version 1 of the node metadata. Each sample was
 * written by the commit that its directory names, and must never change.
 */
class StoredNodeMetadataTests {

	private static final String GOSSIP_ADDRESS = "10.0.0.1:7946";

	@Test
	void allFieldsOfTheFirstWriterAreRead() throws IOException {
		ByteBuffer sample = sample("1b97e37/worker.bin");
		assertThat(decode(sample)).isEqualTo(Node.builder("5f0c1a52-7b1e-4c39-9d55-0e6f3a8b2c41", "stock-z\u00fcrich-1")
			.role(NodeRole.WORKER)
			.state(NodeState.DRAINING)
			.zone("eu-central-2a")
			.region("eu-central-2")
			.rpcAddress("10.0.0.1:7945")
			.gossipAddress(GOSSIP_ADDRESS)
			.contracts(List.of(new NodeContract("shop.Stock", 1), new NodeContract("shop.Stock", 2)))
			.weight(300)
			.applicationVersion("1.4.2")
			.tags(Map.of("gpu", "true", "tier", "gold"))
			.build());
		assertThat(NodeCodec.decodeCensus(sample)).isNull();
	}

	@ParameterizedTest
	@CsvSource({ "director.bin, DIRECTOR, UP", "peer.bin, PEER, STARTING", "client.bin, CLIENT, UP" })
	void otherRolesAndStatesAreReadWithoutOptionalFields(String file, NodeRole role, NodeState state)
			throws IOException {
		assertThat(decode(sample("1b97e37/" + file)))
			.isEqualTo(Node.builder("id", "label").role(role).state(state).gossipAddress(GOSSIP_ADDRESS).build());
	}

	@Test
	void fieldsThatWereAddedLaterAreRead() throws IOException {
		assertThat(decode(sample("74626fd7/director.bin")))
			.isEqualTo(Node.builder("a3d9e7c0-42f6-4b8a-8c17-6b5d2e9f0a13", "gateway-1")
				.role(NodeRole.DIRECTOR)
				.state(NodeState.UP)
				.zone("eu-central-2a")
				.region("eu-central-2")
				.rpcAddress("10.0.0.1:7945")
				.gossipAddress(GOSSIP_ADDRESS)
				.contracts(List.of(new NodeContract("shop.Orders", 3)))
				.weight(50)
				.applicationVersion("2.0.0")
				.tags(Map.of("tier", "gold"))
				.application("gateway")
				.webAddress("https://10.0.0.1:8443")
				.entries(Map.of("management.port", "9090"))
				.build());
	}

	@Test
	void censusIsRead() throws IOException {
		Node lost = Node.builder("c71b04de-9a35-4e62-b0f8-1d4c7a6e5b92", "gateway-2")
			.role(NodeRole.DIRECTOR)
			.gossipAddress("10.0.0.2:7946")
			.build();
		assertThat(NodeCodec.decodeCensus(sample("74626fd7/director.bin")))
			.isEqualTo(new Census(NodeRole.DIRECTOR, 5, 4, List.of(lost), true));
	}

	private static Node decode(ByteBuffer sample) {
		return NodeCodec.decode("member", GOSSIP_ADDRESS, sample);
	}

	private static ByteBuffer sample(String name) throws IOException {
		return ByteBuffer.wrap(new ClassPathResource("stored/node-metadata/" + name).getContentAsByteArray());
	}

}
