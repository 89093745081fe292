package io.rpcnet.internal.cluster;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;

import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeContract;
import io.rpcnet.cluster.NodeRole;
import io.rpcnet.cluster.NodeState;
import io.rpcnet.internal.cluster.metadata.Census;
import io.rpcnet.internal.cluster.metadata.NodeCodec;

/**
 * Decodes fuzzed descriptions of nodes.
 */
public final class FuzzedNode {

	private FuzzedNode() {
	}

	/**
	 * Decode a description, encode the result, and decode it again.
	 * @param content any bytes
	 */
	public static void read(ByteBuffer content) {
		Node node = NodeCodec.decode("id", "127.0.0.1:1", content);
		Census census = NodeCodec.decodeCensus(content);
		NodeCodec.decode("id", "127.0.0.1:1",
				ByteBuffer.wrap((census != null) ? NodeCodec.encode(node, census) : NodeCodec.encode(node)));
	}

	/**
	 * Return a valid description to start from.
	 * @return its bytes
	 */
	public static byte[] seed() {
		Node node = new Node("id", "orders-1", NodeRole.WORKER, NodeState.UP, "zone", "region", "10.0.0.1:7945",
				"10.0.0.1:7946", List.of(new NodeContract("text.WordCount", 2)), 100, "1.2.3", Map.of("gpu", "true"));
		return NodeCodec.encode(node, new Census(NodeRole.WORKER, 3, 2, List.of(node), true));
	}

}
