package io.rpcnet.internal.codec.jackson;

import java.io.Serializable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonValue;
import io.netty.buffer.ByteBufUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.rpcnet.codec.PayloadCodec;
import io.rpcnet.codec.ValueCodec;
import io.rpcnet.internal.codec.Format;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link UntypedLongSerializer}.
 */
class UntypedLongSerializerTests {

	@ParameterizedTest
	@ValueSource(longs = { 0, 7, -1, -300, Integer.MAX_VALUE, Integer.MIN_VALUE, Long.MAX_VALUE, Long.MIN_VALUE })
	void untypedLongStaysALong(long number) {
		for (Class<?> type : List.of(Object.class, Serializable.class, Number.class)) {
			assertThat(Format.CBOR.roundTrip(type, number)).as("%s", type).isEqualTo(number);
		}
		assertThat((Object[]) Format.CBOR.roundTrip(Number[].class, new Number[] { number, 7 })).containsExactly(number,
				7);
		Map<String, Object> map = Map.of("long", number, "int", 7, "list", List.of(number, 7));
		assertThat(Format.CBOR.roundTrip(Map.class, map)).isEqualTo(map);
		Untyped untyped = new Untyped(number, number, map, Optional.of(number), Map.entry("key", number));
		assertThat(Format.CBOR.roundTrip(Untyped.class, untyped)).isEqualTo(untyped);
		assertThat(Format.CBOR.roundTrip(Event.class, untyped)).isEqualTo(untyped);
	}

	@Test
	void declaredLongStaysShort() {
		Typed typed = new Typed(1, 2L, Set.of(3L), Optional.of(4L), new Id(5L), 6L);
		assertThat(ByteBufUtil.getBytes(Format.CBOR.value(Typed.class).encode(typed)))
			.hasSameSizeAs(Format.CBOR.bytes(typed));
		assertThat(Format.CBOR.value(Id.class).encode(new Id(5L)).readableBytes()).isOne();
	}

	@Test
	void eachArgumentHasItsOwnWidth() {
		PayloadCodec cbor = Format.cbor();
		ValueCodec codec = cbor.array(List.of(Long.class, Object.class, Long.class));
		Object[] values = { 1L, 2L, 3L };
		assertThat(codec.encode(values).readableBytes()).isEqualTo(1 + 1 + 9 + 1);
		assertThat((Object[]) codec.decode(codec.encode(values))).containsExactly(values);
	}

	sealed interface Event {

	}

	record Untyped(Object value, Serializable key, Map<String, Object> map, Optional<Object> optional,
			Map.Entry<String, Object> entry) implements Event {
	}

	record Typed(long plain, Long boxed, Set<Long> set, Optional<Long> optional, Id id,
			@JsonFormat(shape = JsonFormat.Shape.STRING) Long text) {
	}

	record Id(@JsonValue Long value) {
	}

}
