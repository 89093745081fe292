package io.rpcnet.internal.gossip;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufOutputStream;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.scalecube.cluster.Member;
import io.scalecube.cluster.membership.MemberStatus;
import io.scalecube.cluster.transport.api.Message;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link GossipCodec}.
 */
class GossipCodecTests {

	private static final Member alice = new Member("id-a", "alice", "10.0.0.1:7946", "rpcnet");

	private static final Member bob = new Member("id-b", null, "[2001:db8::1]:7946", "rpcnet");

	private static final Member carol = new Member("id-c", null, "10.0.0.3:7946", "rpcnet");

	@ParameterizedTest
	@MethodSource("io.rpcnet.internal.gossip.GossipFrames#messages")
	void everyMessageOfTheEngineComesBack(Message message) throws Exception {
		byte[] bytes = encode(message);
		Message decoded = GossipCodec.decode(Unpooled.wrappedBuffer(bytes));
		assertThat(decoded.headers()).isEqualTo(message.headers());
		Object data = decoded.data();
		assertThat(data).isInstanceOf(message.data().getClass());
		assertThat(encode(decoded)).isEqualTo(bytes);
	}

	@ParameterizedTest
	@MethodSource("io.rpcnet.internal.gossip.GossipFrames#messages")
	void whenCutAnywhereThenMalformed(Message message) throws Exception {
		byte[] bytes = encode(message);
		for (int length = 0; length < bytes.length; length++) {
			assertMalformed(Arrays.copyOf(bytes, length));
		}
		assertMalformed(Arrays.copyOf(bytes, bytes.length + 1));
	}

	@ParameterizedTest
	@MethodSource("io.rpcnet.internal.gossip.GossipFrames#messages")
	void whenMutatedThenMessageOrMalformed(Message message) throws Exception {
		byte[] bytes = encode(message);
		Random random = new Random(42);
		for (int round = 0; round < 5000; round++) {
			byte[] mutated = bytes.clone();
			for (int change = 0; change <= random.nextInt(3); change++) {
				mutated[random.nextInt(mutated.length)] = (byte) random.nextInt();
			}
			decodeOrMalformed(mutated);
		}
	}

	@ParameterizedTest
	@MethodSource("io.rpcnet.internal.gossip.GossipFrames#messages")
	void whenAnyLengthIsForgedThenNothingLargeIsReserved(Message message) throws Exception {
		byte[] bytes = encode(message);
		for (int offset = 0; offset + Integer.BYTES <= bytes.length; offset++) {
			for (int forged : new int[] { Integer.MAX_VALUE, Integer.MIN_VALUE, -1, 0xFFFF }) {
				byte[] mutated = bytes.clone();
				ByteBuffer.wrap(mutated).putInt(offset, forged);
				decodeOrMalformed(mutated);
			}
		}
	}

	@Test
	void whenRandomBytesThenMalformed() {
		Random random = new Random(7);
		for (int round = 0; round < 10_000; round++) {
			byte[] bytes = new byte[random.nextInt(64)];
			random.nextBytes(bytes);
			if (bytes.length > 0) {
				bytes[0] = 1;
			}
			decodeOrMalformed(bytes);
		}
	}

	@Test
	void whenTagOrFormatIsUnknownThenMalformed() {
		assertMalformed(new byte[] { 1, (byte) WireKind.values().length });
		assertMalformed(new byte[] { 2, 0 });
		assertMalformed(new byte[] { 1, (byte) WireKind.NULL.ordinal() });
	}

	@Test
	void whenNestedDeeplyThenMalformed() {
		assertMalformed(bytes("sc/gossip/req", (out) -> nest(out, 5000)));
	}

	@Test
	void whenDataDoesNotFitQualifierThenMalformed() throws Exception {
		assertMalformed(encode(GossipFrames.message("sc/gossip/req", GossipFrames.ping())));
		assertMalformed(encode(GossipFrames.message("sc/metadata/req", GossipFrames.sync())));
		assertMalformed(encode(GossipFrames.message("somebody/else", GossipFrames.ping())));
		assertMalformed(encode(GossipFrames.message("sc/membership/gossip", GossipFrames.sync())));
	}

	@Test
	void whenSenderIsMissingThenMalformed() throws Exception {
		assertMalformed(encode(Message.withData(GossipFrames.ping()).qualifier("sc/fdetector/ping").build()));
	}

	@Test
	void whenMemberIsMissingWhereEngineNeedsOneThenMalformed() {
		assertMalformed(bytes("sc/fdetector/ping", (out) -> {
			out.writeByte(WireKind.PING.ordinal());
			out.writeObject(null);
			out.writeObject(bob);
			out.writeObject(null);
			out.writeObject(null);
		}));
	}

	@Test
	void whenMemberIsDeadThenItIsNoMessage() throws Exception {
		Object record = GossipFrames.make("membership.MembershipRecord", alice, MemberStatus.DEAD, 1);
		Message message = GossipFrames.message("sc/membership/sync",
				GossipFrames.make("membership.SyncData", List.of(record)));
		assertThatExceptionOfType(IOException.class).isThrownBy(() -> encode(message));
	}

	@Test
	void whenIncarnationIsBeyondReasonThenMalformed() throws Exception {
		Object record = GossipFrames.make("membership.MembershipRecord", alice, MemberStatus.SUSPECT, (1 << 30) + 1);
		assertMalformed(encode(
				GossipFrames.message("sc/membership/sync", GossipFrames.make("membership.SyncData", List.of(record)))));
	}

	@ParameterizedTest
	@EnumSource(names = { "ALIVE", "SUSPECT", "LEAVING" })
	void whenIncarnationIsNegativeThenMalformed(MemberStatus status) throws Exception {
		Object record = GossipFrames.make("membership.MembershipRecord", alice, status, -1);
		assertMalformed(encode(
				GossipFrames.message("sc/membership/sync", GossipFrames.make("membership.SyncData", List.of(record)))));
	}

	@Test
	void rejectedRecordsDoNotReachTheEngine() throws Exception {
		Object leaving = GossipFrames.make("membership.MembershipRecord", bob, MemberStatus.LEAVING, 3);
		Object suspected = GossipFrames.make("membership.MembershipRecord", alice, MemberStatus.SUSPECT, 1 << 30);
		Object alive = GossipFrames.make("membership.MembershipRecord", carol, MemberStatus.ALIVE, 7);
		ByteBuf content = Unpooled.wrappedBuffer(encode(GossipFrames.message("sc/membership/sync",
				GossipFrames.make("membership.SyncData", List.of(leaving, suspected, alive)))));
		ValueReader reader = reader(content);
		assertThat(GossipCodec.decode(content, reader).<Object>data().toString()).contains("id-c", "inc: 7")
			.doesNotContain("id-a", "id-b");
		assertThat(reader.objection()).contains("id-a", "1073741824");
	}

	@Test
	void gossipOfStrangersAndRequestsForOthersAreRejected() throws Exception {
		Object record = GossipFrames.make("membership.MembershipRecord", carol, MemberStatus.ALIVE, 7);
		Message gossiped = Message.withData(record).qualifier("sc/membership/gossip").build();
		assertThat(isAccepted("sc/gossip/req", GossipFrames.make("gossip.GossipRequest",
				List.of(GossipFrames.make("gossip.Gossip", "id-b", gossiped, 7L)), "id-a")))
			.isFalse();
		assertThat(isAccepted("sc/gossip/req", GossipFrames.make("gossip.GossipRequest",
				List.of(GossipFrames.make("gossip.Gossip", "id-a", gossiped, 7L)), "id-b")))
			.isTrue();
		assertThat(isAccepted("sc/metadata/req", GossipFrames.make("metadata.GetMetadataRequest", bob))).isFalse();
		assertThat(isAccepted("sc/metadata/req", GossipFrames.make("metadata.GetMetadataRequest", alice))).isTrue();
		assertThat(isAccepted("sc/fdetector/ping", GossipFrames.ping())).isTrue();
	}

	@Test
	void gossipOfAnUnknownMemberIsAcceptedOnlyAboutItselfAndOtherwiseLeavesNoTrace() throws Exception {
		KnownMembers knownMembers = new KnownMembers();
		Object record = GossipFrames.make("membership.MembershipRecord", carol, MemberStatus.ALIVE, 7);
		Message gossiped = Message.withData(record).qualifier("sc/membership/gossip").build();
		for (String gossiper : List.of("id-b", "id-c")) {
			ByteBuf content = Unpooled
				.wrappedBuffer(encode(GossipFrames.message("sc/gossip/req", GossipFrames.make("gossip.GossipRequest",
						List.of(GossipFrames.make("gossip.Gossip", gossiper, gossiped, 7L)), gossiper))));
			ValueReader reader = new ValueReader(content, knownMembers);
			assertThat(reader.isUsable(GossipCodec.decode(content, reader))).isEqualTo(gossiper.equals("id-c"));
		}
	}

	private boolean isAccepted(String qualifier, Object data) throws Exception {
		ByteBuf content = Unpooled.wrappedBuffer(encode(GossipFrames.message(qualifier, data)));
		ValueReader reader = reader(content);
		Message message = GossipCodec.decode(content, reader);
		assertThat(reader.objection()).isNull();
		return reader.isUsable(message);
	}

	private static ValueReader reader(ByteBuf content) {
		KnownMembers knownMembers = new KnownMembers();
		knownMembers.begin(alice, (id) -> {
		});
		return new ValueReader(content, knownMembers);
	}

	@Test
	void whenTextHasControlCharactersThenMalformed() throws Exception {
		Member forged = new Member("id", null, "10.0.0.1:1\nWARN forged", "rpcnet");
		assertMalformed(encode(
				GossipFrames.message("sc/metadata/req", GossipFrames.make("metadata.GetMetadataRequest", forged))));
	}

	@Test
	void whenMessageIsTooLongThenItIsNotSent() throws Exception {
		Object response = GossipFrames.make("metadata.GetMetadataResponse", alice,
				ByteBuffer.allocate(GossipCodec.MAX_LENGTH));
		assertThatExceptionOfType(IOException.class)
			.isThrownBy(() -> encode(GossipFrames.message("sc/metadata/resp", response)))
			.withMessageContaining("2097152");
	}

	@Test
	void questionForMembersNamesOnlyTheAsker() throws Exception {
		Message question = GossipCodec.sync(alice, 0);
		assertThat(question.qualifier()).isEqualTo("sc/membership/sync");
		assertThat(question.sender()).isEqualTo("10.0.0.1:7946");
		assertThat(question.correlationId()).isNull();
		assertThat(question.data().toString()).contains("alice").contains("ALIVE");
	}

	private static byte[] bytes(String qualifier, ThrowingConsumer data) {
		ByteBuf buffer = Unpooled.buffer();
		ValueWriter writer = new ValueWriter(new ByteBufOutputStream(buffer));
		try {
			writer.writeByte(1);
			writer.writeByte(WireKind.MESSAGE.ordinal());
			writer.writeInt(2);
			writer.writeUTF(Message.HEADER_QUALIFIER);
			writer.writeObject(qualifier);
			writer.writeUTF(Message.HEADER_SENDER);
			writer.writeObject("10.0.0.1:7946");
			data.accept(writer);
		}
		catch (IOException ex) {
			throw new IllegalStateException(ex);
		}
		return ByteBufUtil.getBytes(buffer);
	}

	private static void nest(ValueWriter out, int depth) throws IOException {
		for (int level = 0; level < depth; level++) {
			out.writeByte(WireKind.GOSSIP_REQUEST.ordinal());
			out.writeInt(1);
			out.writeByte(WireKind.GOSSIP.ordinal());
			out.writeUTF("id");
			out.writeByte(WireKind.MESSAGE.ordinal());
			out.writeInt(0);
		}
	}

	private byte[] encode(Message message) throws IOException {
		ByteBuf frame = GossipCodec.encode(message, ByteBufAllocator.DEFAULT);
		try {
			assertThat(frame.readInt()).isEqualTo(frame.readableBytes());
			return ByteBufUtil.getBytes(frame);
		}
		finally {
			frame.release();
		}
	}

	private void assertMalformed(byte[] bytes) {
		assertThatExceptionOfType(MalformedMessageException.class)
			.isThrownBy(() -> GossipCodec.decode(Unpooled.wrappedBuffer(bytes)));
	}

	private void decodeOrMalformed(byte[] bytes) {
		try {
			GossipCodec.decode(Unpooled.wrappedBuffer(bytes));
		}
		catch (MalformedMessageException ex) {
			// Either outcome is valid; any other exception fails the test
		}
	}

	private interface ThrowingConsumer {

		void accept(ValueWriter writer) throws IOException;

	}

}
