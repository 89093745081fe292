package io.rpcnet.internal.codec.jackson;

import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.netty.buffer.Unpooled;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.codec.Format;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link NumberRanges}.
 */
class NumberRangesTests {

	private static final List<Number> NO_INTEGERS = List.of(Double.NaN, Float.NaN, Double.POSITIVE_INFINITY,
			Float.NEGATIVE_INFINITY, 1e19, -1e19f, BigInteger.TWO.pow(63), new BigDecimal("1e30"));

	private static final List<Number> NO_DOUBLES = List.of(new BigDecimal("-1e400"), BigInteger.TEN.pow(400));

	static Stream<Arguments> numbers() {
		return Stream.of(
				Arguments.of(List.of(byte.class), NO_INTEGERS, List.of(128, 255, 200.0, 256, -129), List.of(127, -128)),
				Arguments.of(List.of(short.class), NO_INTEGERS, List.of(32768, 4e4), List.of(32767, -32768)),
				Arguments.of(List.of(int.class, OptionalInt.class, AtomicInteger.class), NO_INTEGERS,
						List.of(1L << 31, 3e9), List.of(Integer.MAX_VALUE, Integer.MIN_VALUE)),
				Arguments.of(List.of(long.class, OptionalLong.class, AtomicLong.class), NO_INTEGERS, List.of(),
						List.of(Long.MAX_VALUE, Long.MIN_VALUE)),
				Arguments.of(List.of(float.class), NO_DOUBLES, List.of(1e39, -1e300),
						List.of(Float.MAX_VALUE, Float.NaN, Double.NEGATIVE_INFINITY, 0.5, 7)),
				Arguments.of(List.of(double.class, OptionalDouble.class), NO_DOUBLES, List.of(),
						List.of(Double.MAX_VALUE, Double.NaN, Float.POSITIVE_INFINITY, 0.1, 7)));
	}

	@ParameterizedTest(name = "{0}")
	@MethodSource("numbers")
	void numberIsRejectedExactlyIfItIsOutOfRange(List<Class<?>> types, List<Number> far, List<Number> near,
			List<Number> fitting) {
		List<String> wrong = new ArrayList<>();
		for (Class<?> type : types) {
			Stream.of(far, near).flatMap(List::stream).forEach((number) -> find(type, number, true, wrong));
			fitting.forEach((number) -> find(type, number, false, wrong));
		}
		assertThat(wrong).isEmpty();
	}

	private static void find(Class<?> type, Number number, boolean read, List<String> found) {
		for (Object sent : List.of(number, number.toString())) {
			places(type, sent).forEach((place, payload) -> Stream.of(Format.values())
				.filter((format) -> isRead(format, place, payload) == read)
				.forEach((format) -> found
					.add("%s %s as %s in %s".formatted(sent.getClass().getSimpleName(), sent, place, format))));
		}
	}

	@ParameterizedTest
	@EnumSource
	void byteArrayAcceptsUnsignedBytes(Format format) {
		assertThat(format.decode(byte[].class, "[0, 200, 255, -1]")).isEqualTo(new byte[] { 0, -56, -1, -1 });
		assertThat(isRead(format, byte[].class, List.of(256))).isFalse();
		assertThat(isRead(format, byte[].class, List.of(Double.NaN))).isFalse();
	}

	@ParameterizedTest
	@EnumSource
	void numberInRangeIsStillRoundedOrTruncated(Format format) {
		assertThat(format.decode(byte.class, "127.9")).isEqualTo(Byte.MAX_VALUE);
		assertThat(format.decode(float.class, "0.1")).isEqualTo(0.1f);
		assertThat(format.roundTrip(Bits.class, new Bits(Byte.MAX_VALUE))).isEqualTo(new Bits(Byte.MAX_VALUE));
	}

	private static Map<Type, Object> places(Class<?> type, Object sent) {
		Class<?> boxed = ClassUtils.resolvePrimitiveIfNecessary(type);
		Map<Type, Object> places = new LinkedHashMap<>();
		places.put(type, sent);
		places.put(boxed.arrayType(), List.of(sent));
		places.put(generic(List.class, boxed), List.of(sent));
		places.put(generic(Simple.class, boxed), Map.of("value", sent));
		// Jackson buffers the properties before the type name
		Map<String, Object> typeLast = new LinkedHashMap<>(Map.of("value", sent));
		typeLast.put("@type", "Buffered");
		places.put(generic(Buffered.class, boxed), typeLast);
		if (type.isPrimitive()) {
			places.put(generic(Map.class, boxed, String.class), Map.of(sent.toString(), ""));
			places.put((type != byte.class) ? type.arrayType() : Byte[].class, List.of(sent));
		}
		return places;
	}

	private static Type generic(Class<?> type, Class<?>... arguments) {
		return ResolvableType.forClassWithGenerics(type, arguments).getType();
	}

	private static boolean isRead(Format format, Type type, Object sent) {
		try {
			format.value(type).decode(Unpooled.wrappedBuffer(format.bytes(sent)));
			return true;
		}
		catch (RpcException ex) {
			assertThat(ex.status()).isEqualTo(RpcStatus.INVALID_ARGUMENT);
			return false;
		}
	}

	record Simple<T>(T value) {
	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
	record Buffered<T>(T value) {
	}

	record Bits(@JsonFormat(shape = JsonFormat.Shape.STRING, radix = 2) byte value) {
	}

}
