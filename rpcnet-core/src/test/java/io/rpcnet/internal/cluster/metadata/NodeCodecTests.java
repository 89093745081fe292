package io.rpcnet.internal.cluster.metadata;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.netty.buffer.Unpooled;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.dataformat.cbor.CBORMapper;

import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeContract;
import io.rpcnet.cluster.NodeRole;
import io.rpcnet.cluster.NodeState;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link NodeCodec}.
 */
class NodeCodecTests {

	private static final Node node = new Node("id-1", "worker-1", NodeRole.WORKER, NodeState.DRAINING, "zone", "region",
			"10.0.0.1:7945", "10.0.0.1:7946", List.of(new NodeContract("text.WordCount", 2)), 50, "1.0",
			Map.of("gpu", "true"));

	private static final Node lost = Node.builder("id-2", "director-2")
		.role(NodeRole.DIRECTOR)
		.gossipAddress("10.0.0.2:7946")
		.build();

	private static final Census census = new Census(NodeRole.DIRECTOR, 3, 2, List.of(lost), true);

	@Test
	void nodeComesBack() {
		assertThat(decode(NodeCodec.encode(node))).isEqualTo(node);
	}

	@Test
	void nodeWithNothingOptionalComesBack() {
		Node plain = new Node("id", "label", NodeRole.CLIENT, NodeState.UP, null, null, null, "10.0.0.1:7946",
				List.of(), 100, null, Map.of());
		assertThat(decode(NodeCodec.encode(plain))).isEqualTo(plain);
	}

	@Test
	void censusComesBackBesideTheNode() {
		assertThat(decode(NodeCodec.encode(node, census))).isEqualTo(node);
		assertThat(decodeCensus(NodeCodec.encode(node, census))).isEqualTo(census);
		assertThat(decodeCensus(NodeCodec.encode(node))).isNull();
	}

	@Test
	void censusTakesOnlyTheRoomThatTheNodeLeaves() {
		assertThat(decodeCensus(NodeCodec.encode(nodeThatLeaves(100), census))).isEqualTo(census.withoutLost());
		assertThat(decode(NodeCodec.encode(nodeThatLeaves(10), census))).isEqualTo(nodeThatLeaves(10));
	}

	private Node nodeThatLeaves(int bytes) {
		return node.toBuilder().zone("z".repeat(NodeCodec.MAX_LENGTH - NodeCodec.encode(node).length - bytes)).build();
	}

	@ParameterizedTest
	@CsvSource({ "director, 3, 4, l", "director, 3, -1, l", "director, many, 1, l", "king, 3, 1, l",
			"director, 3, 1, ''" })
	void whenCensusIsInvalidThenOnlyTheNodeIsRead(String role, String size, String expected, String label) {
		byte[] bytes = format(1,
				Map.of("id", "i", "label", "l", "role", "worker", "state", "up", "census",
						Map.of("role", role, "size", size, "expected", expected), "lost",
						List.of(Map.of("id", "i", "label", label, "gossip", "a:1"))));
		assertThat(decode(bytes).state()).isEqualTo(NodeState.UP);
		assertThat(decodeCensus(bytes)).isNull();
	}

	@Test
	void descriptionIsWrittenAsJacksonWouldWriteIt() {
		CBORMapper mapper = CBORMapper.builder()
			.changeDefaultPropertyInclusion((inclusion) -> inclusion.withValueInclusion(JsonInclude.Include.NON_EMPTY))
			.build();
		assertThat(NodeCodec.encode(node)).isEqualTo(bytes(1, mapper.writeValueAsBytes(description(node))));
		Node sparse = new Node("i\u00e4\ud83d\ude00", "l".repeat(300), NodeRole.PEER, NodeState.UP, "", null, null,
				"10.0.0.1:7946", Collections.nCopies(30, new NodeContract("c".repeat(70), 70_000)), 300, null,
				Map.of("empty", ""));
		assertThat(NodeCodec.encode(sparse)).isEqualTo(bytes(1, mapper.writeValueAsBytes(description(sparse))));
		assertThat(decode(NodeCodec.encode(sparse)).contracts()).isEqualTo(sparse.contracts());
	}

	@Test
	void whatNodesWriteIsReadWithoutJackson() {
		byte[] written = NodeCodec.encode(node, census);
		assertThat(new NodeReader(Unpooled.wrappedBuffer(written, 1, written.length - 1)).read().label())
			.isEqualTo(node.label());
	}

	private static NodeCodec.Description description(Node node) {
		return new NodeCodec.Description(node.id(), node.label(), node.role().name().toLowerCase(Locale.ROOT),
				node.state().name().toLowerCase(Locale.ROOT), node.zone(), node.region(), node.rpcAddress(),
				node.contracts(), node.weight(), node.applicationVersion(), node.tags(), node.application(),
				node.webAddress(), node.entries(), null, null);
	}

	@Test
	void whenNewerNodeSaysMoreThenTheRestIsUnderstood() {
		Node decoded = decode(format(1, Map.of("id", "i", "label", "l", "role", "worker", "state", "up", "moon",
				Map.of("phase", 3), "contracts", List.of(Map.of("name", "c", "version", 1, "digest", "x")))));
		assertThat(decoded.label()).isEqualTo("l");
		assertThat(decoded.exports("c", 1)).isTrue();
	}

	@Test
	void whenFormatRoleOrStateIsUnknownThenUnreadable() {
		assertUnreadable(format(2, Map.of("id", "i", "label", "l", "role", "worker", "state", "up")));
		assertUnreadable(format(1, Map.of("id", "i", "label", "l", "role", "king", "state", "up")));
		assertUnreadable(format(1, Map.of("id", "i", "label", "l", "role", "worker", "state", "asleep")));
		assertUnreadable(format(1, Map.of("label", "l", "role", "worker", "state", "up")));
		assertUnreadable(format(1, Map.of("id", "i", "label", "l\nWARN", "role", "worker", "state", "up")));
	}

	@Test
	void whenTextHasHalfACharacterThenUnreadable() {
		byte[] whole = format(1, Map.of("id", "i", "label", "l", "role", "worker", "state", "up", "zone", "abc"));
		byte[] half = whole.clone();
		// The three bytes that UTF-8 would use for U+DC8B, which is not a character
		byte[] surrogate = { (byte) 0xED, (byte) 0xB2, (byte) 0x8B };
		int at = new String(whole, StandardCharsets.ISO_8859_1).indexOf("abc");
		System.arraycopy(surrogate, 0, half, at, surrogate.length);
		assertThat(decode(whole).zone()).isEqualTo("abc");
		assertUnreadable(half);
	}

	@Test
	void whenThereIsNothingOrTooMuchThenUnreadable() {
		assertUnreadable(null);
		assertUnreadable(new byte[0]);
		assertUnreadable(new byte[] { 1 });
		assertUnreadable(new byte[17 * 1024]);
	}

	@Test
	void whenBytesAreHostileThenNodeOrUnreadable() {
		byte[] bytes = NodeCodec.encode(node, census);
		Random random = new Random(42);
		for (int round = 0; round < 10_000; round++) {
			byte[] mutated = bytes.clone();
			mutated[1 + random.nextInt(mutated.length - 1)] = (byte) random.nextInt();
			decode(mutated);
			decodeCensus(mutated);
		}
	}

	@Test
	void whenNestedDeeplyThenUnreadable() {
		byte[] nested = new byte[10_000];
		Arrays.fill(nested, (byte) 0x81);
		nested[0] = 1;
		assertUnreadable(nested);
	}

	@Test
	void engineGetsTheBytesAsTheyAre() {
		byte[] bytes = { 1, 2 };
		NodeCodec codec = new NodeCodec();
		assertThat((byte[]) codec.deserialize(codec.serialize(bytes))).isEqualTo(bytes);
	}

	private static byte[] format(int format, Map<String, ?> content) {
		return bytes(format, new CBORMapper().writeValueAsBytes(content));
	}

	private static byte[] bytes(int format, byte[] body) {
		return ByteBuffer.allocate(1 + body.length).put((byte) format).put(body).array();
	}

	private Node decode(byte @Nullable [] bytes) {
		return NodeCodec.decode("member-1", "10.0.0.1:7946", (bytes != null) ? ByteBuffer.wrap(bytes) : null);
	}

	private @Nullable Census decodeCensus(byte[] bytes) {
		return NodeCodec.decodeCensus(ByteBuffer.wrap(bytes));
	}

	private void assertUnreadable(byte @Nullable [] bytes) {
		Node decoded = decode(bytes);
		assertThat(decoded.state()).isEqualTo(NodeState.UNREADABLE);
		assertThat(decoded.id()).isEqualTo("member-1");
		assertThat(decoded.isCallable()).isFalse();
	}

}
