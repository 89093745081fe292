package io.rpcnet.internal.codec.jackson;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

import io.netty.buffer.Unpooled;
import org.junit.jupiter.api.Test;

import io.rpcnet.internal.codec.Format;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests how a {@link UUID} is sent in CBOR.
 */
class UuidTests {

	private static final UUID ID = new UUID(1, 2);

	private static final Event EVENT = new Event(ID, List.of(ID), Optional.of(ID), Map.of("id", ID));

	@Test
	void isSentAsText() {
		assertThat(Format.CBOR.tree(UUID.class, ID).stringValue()).isEqualTo(ID.toString());
		assertThat(Format.CBOR.roundTrip(Object.class, ID)).isEqualTo(ID.toString());
		assertThat(Format.CBOR.tree(Event.class, EVENT)).isEqualTo(Format.JSON.tree(Event.class, EVENT));
		assertThat(Format.CBOR.tree(Object.class, EVENT)).isEqualTo(Format.JSON.tree(Event.class, EVENT));
	}

	@Test
	void isAlsoReadFromBytes() {
		byte[] binary = Format.CBOR.bytes(ID);
		assertThat(binary).hasSize(17);
		assertThat(Format.CBOR.value(UUID.class).decode(Unpooled.wrappedBuffer(binary))).isEqualTo(ID);
	}

	record Event(UUID id, List<UUID> list, Optional<UUID> optional, Map<String, Object> details) {
	}

}
