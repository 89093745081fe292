package io.rpcnet.internal.cluster.metadata;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

import io.netty.buffer.Unpooled;
import io.scalecube.cluster.metadata.MetadataCodec;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.databind.DeserializationFeature;

import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeContract;
import io.rpcnet.cluster.NodeRole;
import io.rpcnet.cluster.NodeState;
import io.rpcnet.internal.cbor.UnusualCborException;
import io.rpcnet.internal.shaded.cbor.CBORFactory;
import io.rpcnet.internal.shaded.cbor.CBORMapper;
import io.rpcnet.internal.wire.NettyThreadLocals;

/**
 * Encodes and decodes the description that a node sends to others: one byte for the
 * version of the format, then a CBOR map. Unknown fields are ignored, so that newer nodes
 * can add some.
 */
public final class NodeCodec implements MetadataCodec {

	private static final byte FORMAT = 1;

	/** The maximum length of a description in bytes, for nodes of every version. */
	static final int MAX_LENGTH = 16 * 1024;

	private static final int MAX_NESTING = 8;

	static {
		NettyThreadLocals.initializeBuffers();
	}

	public static byte[] encode(Node node) {
		return new NodeWriter().write(FORMAT, node, null);
	}

	/**
	 * Encode a node with as much of its census as fits into {@link #MAX_LENGTH}.
	 */
	public static byte[] encode(Node node, Census census) {
		return Stream.of(census, census.withoutLost())
			.map((candidate) -> new NodeWriter().write(FORMAT, node, candidate))
			.filter((bytes) -> bytes.length <= MAX_LENGTH)
			.findFirst()
			.orElseGet(() -> encode(node));
	}

	/**
	 * Decode the description of a node.
	 * @param memberId the engine's id of the node
	 * @param bytes the description, or null if there is none
	 * @return the node, which is {@link NodeState#UNREADABLE} if the bytes cannot be
	 * decoded
	 */
	public static Node decode(String memberId, String gossipAddress, @Nullable ByteBuffer bytes) {
		Node node = decode(bytes, (description) -> description.toNode(gossipAddress));
		return (node != null) ? node
				: Node.builder(memberId, gossipAddress)
					.state(NodeState.UNREADABLE)
					.gossipAddress(gossipAddress)
					.weight(0)
					.build();
	}

	/**
	 * Decode the census in the description of a node.
	 * @return the census, or null if there is none or it cannot be decoded
	 */
	public static @Nullable Census decodeCensus(ByteBuffer bytes) {
		return decode(bytes, Description::toCensus);
	}

	private static <T> @Nullable T decode(@Nullable ByteBuffer bytes, Function<Description, @Nullable T> part) {
		if (bytes == null || bytes.remaining() <= 1 || bytes.remaining() > MAX_LENGTH) {
			return null;
		}
		byte[] content = new byte[bytes.remaining()];
		bytes.duplicate().get(content);
		try {
			return (content[0] == FORMAT) ? part.apply(read(content)) : null;
		}
		catch (RuntimeException ex) {
			// Input of another process must not stop the thread of the engine
			return null;
		}
	}

	private static Description read(byte[] content) {
		try {
			return new NodeReader(Unpooled.wrappedBuffer(content, 1, content.length - 1)).read();
		}
		catch (UnusualCborException ex) {
			return Reading.mapper.readValue(content, 1, content.length - 1, Description.class);
		}
	}

	@Override
	public Object deserialize(ByteBuffer buffer) {
		byte[] bytes = new byte[buffer.remaining()];
		buffer.get(bytes);
		return bytes;
	}

	@Override
	public ByteBuffer serialize(Object metadata) {
		return ByteBuffer.wrap((byte[]) metadata);
	}

	/**
	 * Loads Jackson when it is first needed, which most nodes never do.
	 */
	private static final class Reading {

		private static final CBORMapper mapper = CBORMapper
			.builder(CBORFactory.builder()
				.streamReadConstraints(StreamReadConstraints.builder()
					.maxDocumentLength(MAX_LENGTH)
					.maxStringLength(MAX_LENGTH)
					.maxNameLength(MAX_LENGTH)
					.maxNestingDepth(MAX_NESTING)
					.build())
				.build())
			.disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES,
					DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
			.build();

	}

	record Description(@Nullable String id, @Nullable String label, @Nullable String role, @Nullable String state,
			@Nullable String zone, @Nullable String region, @Nullable String rpc,
			@Nullable List<NodeContract> contracts, int weight, @Nullable String version,
			@Nullable Map<String, String> tags, @Nullable String application, @Nullable String web,
			@Nullable Map<String, String> entries, @Nullable Map<String, String> census,
			@Nullable List<Map<String, String>> lost) {

		private Node toNode(String gossipAddress) {
			List<NodeContract> exported = (this.contracts != null) ? this.contracts : List.of();
			exported.forEach((contract) -> required(contract.name()));
			return Node.builder(required(this.id), required(this.label))
				.role(NodeRole.valueOf(upper(this.role)))
				.state(NodeState.valueOf(upper(this.state)))
				.zone(text(this.zone))
				.region(text(this.region))
				.rpcAddress(text(this.rpc))
				.gossipAddress(gossipAddress)
				.contracts(exported)
				.weight(this.weight)
				.applicationVersion(text(this.version))
				.tags(texts(this.tags))
				.application(text(this.application))
				.webAddress(text(this.web))
				.entries(texts(this.entries))
				.build();
		}

		private @Nullable Census toCensus() {
			if (this.census == null) {
				return null;
			}
			NodeRole counted = NodeRole.valueOf(upper(this.census.get("role")));
			List<Node> failed = (this.lost != null)
					? this.lost.stream().map((node) -> toLostNode(node, counted)).toList() : List.of();
			return new Census(counted, Integer.parseInt(required(this.census.get("size"))),
					Integer.parseInt(required(this.census.get("expected"))), failed,
					Boolean.parseBoolean(this.census.get("minority")));
		}

		private static Node toLostNode(Map<String, String> fields, NodeRole role) {
			return Node.builder(required(fields.get("id")), required(fields.get("label")))
				.role(role)
				.gossipAddress(required(fields.get("gossip")))
				.build();
		}

		private static Map<String, String> texts(@Nullable Map<String, String> texts) {
			Map<String, String> known = (texts != null) ? texts : Map.of();
			known.forEach((name, value) -> {
				text(name);
				text(value);
			});
			return known;
		}

		private static @Nullable String text(@Nullable String value) {
			// An unpaired surrogate cannot be encoded again, so showing
			// the node would fail
			if (value != null
					&& value.codePoints().anyMatch((point) -> Character.getType(point) == Character.SURROGATE)) {
				throw new IllegalArgumentException("A string in the node description contains an unpaired surrogate");
			}
			return value;
		}

		private static String upper(@Nullable String name) {
			return required(name).toUpperCase(Locale.ROOT);
		}

		private static String required(@Nullable String candidate) {
			String value = text(candidate);
			if (value == null || value.isEmpty() || value.chars().anyMatch(Character::isISOControl)) {
				// The label is written to logs
				throw new IllegalArgumentException("The node has no id, label, role or state");
			}
			return value;
		}

	}

}
