package io.rpcnet.internal.connection.control;

import java.nio.charset.StandardCharsets;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.rsocket.frame.SetupFrameCodec;
import org.junit.jupiter.api.Test;

import io.rpcnet.internal.wire.CallMetadata;
import io.rpcnet.internal.wire.FrameAllocator;
import io.rpcnet.internal.wire.MetadataEntry;
import io.rpcnet.internal.wire.OwnedPayload;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Attachment}.
 */
class AttachmentTests {

	private static final byte[] NODE = { 1, 2, 3 };

	@Test
	void directorSendsItsIdEvenIfItIsAlone() {
		assertThat(entry(Attachment.Confirmation.of("a", Set.of()).encode(), "message/x.rpcnet.attached.v0"))
			.isEqualTo("a\n1\na");
	}

	@Test
	void directorReadsTheReplacedConnections() {
		assertThat(read(new Attachment(NODE, Set.of("a"), Set.of("b")).encode()).replacing()).containsExactly("b");
		assertThat(read(Attachment.encodeDescription(NODE)).replacing()).isEmpty();
	}

	@Test
	void workerReadsALimitedNumberOfDirectors() {
		Set<String> many = IntStream.range(0, 1000).mapToObj(String::valueOf).collect(Collectors.toSet());
		assertThat(Attachment.Confirmation.decode(new Attachment.Confirmation("a", 1000, many).encode()).ids())
			.hasSize(256);
	}

	@Test
	void clientReadsTheNumberOfAttachedWorkers() {
		Attachment.Confirmation notice = Attachment.Confirmation.of("a", Set.of("b")).withWorkers(1200);
		assertThat(Attachment.Confirmation.decode(notice.encode())).isEqualTo(notice);
	}

	@Test
	void damagedMetadataIsReadOrIgnored() {
		Random random = new Random(60);
		Attachment.Confirmation sent = Attachment.Confirmation.of("a", Set.of("b", "c"));
		byte[] whole = ByteBufUtil
			.getBytes(new Attachment(NODE, Set.of("a"), Set.of("b")).encode().writeBytes(sent.encode()));
		assertThat(Attachment.Confirmation.decode(Unpooled.wrappedBuffer(whole))).isEqualTo(sent);
		for (int i = 0; i < 5000; i++) {
			byte[] damaged = whole.clone();
			damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
			ByteBuf metadata = Unpooled.wrappedBuffer(damaged, 0, damaged.length - random.nextInt(3));
			Attachment.Confirmation confirmation = Attachment.Confirmation.decode(metadata);
			assertThat(confirmation == null || confirmation.directors() > 0).isTrue();
			Attachment request = read(metadata);
			assertThat(request == null || request.node().length < whole.length).isTrue();
		}
	}

	private static String entry(ByteBuf metadata, String mimeType) {
		return MetadataEntry.find(metadata, mimeType).toString(StandardCharsets.UTF_8);
	}

	private static Attachment read(ByteBuf metadata) {
		return Attachment
			.read(SetupFrameCodec.encode(FrameAllocator.INSTANCE, false, 1, 1, CallMetadata.COMPOSITE_MIME_TYPE,
					"application/cbor", OwnedPayload.of(Unpooled.EMPTY_BUFFER, metadata)));
	}

}
