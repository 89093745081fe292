package io.rpcnet.internal.codec.stream;

import java.io.ByteArrayInputStream;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TimeZone;
import java.util.UUID;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.ResolvableType;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.dataformat.cbor.CBORMapper;
import tools.jackson.dataformat.cbor.CBORWriteFeature;

import io.rpcnet.RpcException;
import io.rpcnet.codec.ValueCodec;
import io.rpcnet.internal.cbor.CborValueCodec;
import io.rpcnet.internal.codec.Format;
import io.rpcnet.internal.codec.jackson.JacksonMappers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link ExtendedCborParser} and {@link CborTags}, with the bytes that
 * libraries of other languages write.
 */
class ExtendedCborParserTests {

	private static final Instant TIME = Instant.parse("2026-03-15T00:00:00Z");

	private static final String TAGGED_TIME = "c11a69b5f680";

	/** The beginning of an object whose only field is "at". */
	private static final String AT = "a1626174";

	@Test
	void taggedTimeArrivesInEachTypeOfInstant() {
		assertThat(read(TAGGED_TIME, Instant.class)).isEqualTo(TIME);
		assertThat(read(TAGGED_TIME, Date.class)).isEqualTo(Date.from(TIME));
		assertThat(read(TAGGED_TIME, OffsetDateTime.class)).isEqualTo(TIME.atOffset(ZoneOffset.UTC));
		assertThat(read(TAGGED_TIME, ZonedDateTime.class)).isEqualTo(TIME.atZone(ZoneOffset.UTC));
		assertThat(((Calendar) read(TAGGED_TIME, Calendar.class)).toInstant()).isEqualTo(TIME);
		assertThat(read(TAGGED_TIME, Object.class)).isEqualTo("2026-03-15T00:00:00-00:00");
	}

	@ParameterizedTest
	@CsvSource({ "3bffffffffffffffff, -18446744073709551616", "1bffffffffffffffff, 18446744073709551615",
			"3b7fffffffffffffff, -9223372036854775808" })
	void keyBeyondALongKeepsItsValue(String key, String expected) {
		assertThat(read("a1" + key + "01", Object.class)).isEqualTo(Map.of(expected, 1));
	}

	@Test
	void unassignedSimpleValueIsNoNumber() {
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> read("f0", Object.class));
	}

	@Test
	void taggedTimeIsAnInstantForJdbcInAnyZone() {
		TimeZone before = TimeZone.getDefault();
		TimeZone.setDefault(TimeZone.getTimeZone("Asia/Tokyo"));
		try {
			assertThat(((Date) read(TAGGED_TIME, java.sql.Date.class)).getTime()).isEqualTo(TIME.toEpochMilli());
			assertThat(((Date) read(TAGGED_TIME, java.sql.Timestamp.class)).toInstant()).isEqualTo(TIME);
		}
		finally {
			TimeZone.setDefault(before);
		}
	}

	@Test
	void taggedTimeArrivesInFieldsKeysAndBufferedContent() {
		Booking booking = new Booking(Date.from(TIME));
		assertThat(read(AT + TAGGED_TIME, Booking.class)).isEqualTo(booking);
		assertThat(read(AT + TAGGED_TIME, Flat.class)).isEqualTo(new Flat(booking));
		assertThat(read("a1" + TAGGED_TIME + "01", generic(Map.class, Date.class, Integer.class)))
			.isEqualTo(Map.of(Date.from(TIME), 1));
		assertThat(read("83" + TAGGED_TIME + "05c1f6", generic(List.class, Date.class)))
			.isEqualTo(Arrays.asList(Date.from(TIME), new Date(5), null));
	}

	@Test
	void taggedTimeKeepsItsMilliseconds() {
		ValueCodec instants = Format.CBOR.value(Instant.class);
		new Random(153).longs(20_000, -4_000_000_000_000L, 8_000_000_000_000L).forEach((millis) -> {
			ByteBuf data = Unpooled.buffer().writeShort(0xC1FB).writeDouble(millis / 1000.0);
			assertThat(instants.decode(data)).isEqualTo(Instant.ofEpochMilli(millis));
		});
		assertThat(read("c1fb41da6d7da007df3b", Date.class)).isEqualTo(Date.from(TIME.plusMillis(123)));
		assertThat(read("c1fa4ed36bed", Instant.class)).isEqualTo(TIME);
	}

	@ParameterizedTest
	@ValueSource(classes = { LocalDate.class, LocalDateTime.class, LocalTime.class, Duration.class, long.class })
	void taggedTimeIsRejectedForOtherTypes(Class<?> type) {
		Format.assertInvalid(Format.CBOR.value(type), bytes(TAGGED_TIME));
	}

	@ParameterizedTest
	@ValueSource(strings = { "c1f97e00", "c1f97c00", "c1fb7fefffffffffffff", "c11bffffffffffffffff", "c1c24101",
			"c1c4822003", "c16131", "d864f93e00" })
	void taggedTimeThatIsNoTimeIsRejected(String hex) {
		Format.assertInvalid(Format.CBOR.value(Date.class), bytes(hex));
	}

	@Test
	void taggedDayAndUuidArriveAsTheirText() {
		assertThat(read("d86419502f", LocalDate.class)).isEqualTo(LocalDate.of(2026, 3, 15));
		assertThat(read("d86419502f", Date.class)).isEqualTo(Date.from(TIME));
		String uuid = "d82550" + "00".repeat(15) + "07";
		assertThat(read(uuid, UUID.class)).isEqualTo(new UUID(0, 7));
		assertThat(read(uuid, String.class)).isEqualTo(new UUID(0, 7).toString());
		assertThat((byte[]) read(uuid, byte[].class)).hasSize(16).endsWith(7);
	}

	@ParameterizedTest
	@CsvSource({ "fa4a189683, 2500000.75", "fa4996b439, 1234567.125", "fa53800000, 1099511627776", "f93e00, 1.5",
			"f92e66, 0.0999755859375", "f90001, 5.9604644775390625E-8" })
	void exactFloatIsWidenedExactly(String hex, String number) {
		assertThat(read(hex, BigDecimal.class)).isEqualTo(new BigDecimal(number));
		assertThat(read(hex, double.class)).isEqualTo(Double.valueOf(number));
		assertThat(read(hex, String.class)).isEqualTo(number);
	}

	@ParameterizedTest
	@ValueSource(
			floats = { 0.1f, 1, -0f, 19.99f, 1234.56f, 99999.99f, 1 / 3f, 1e20f, Float.MIN_VALUE, Float.MAX_VALUE })
	void floatOfJavaKeepsItsDigits(float number) {
		String hex = ByteBufUtil.hexDump(Format.CBOR.value(float.class).encode(number));
		assertThat(read(hex, BigDecimal.class)).isEqualTo(new BigDecimal(Float.toString(number)));
		assertThat(read(hex, String.class)).isEqualTo(Float.toString(number));
		assertThat(read(hex, double.class)).isEqualTo((double) number);
		assertThat(read(hex, Object.class)).isEqualTo(number);
	}

	@ParameterizedTest
	@CsvSource({ "d855480000c03f00002040, 85", "c5822003, 5", "d81e820103, 30", "d81d00, 29",
			"db000000010000000101, 4294967297", "dbffffffffffffffff01, 18446744073709551615" })
	void unsupportedTagIsRejectedAndNamed(String hex, String tag) {
		for (Class<?> type : List.of(float[].class, int[].class, byte[].class, long.class, Object.class)) {
			Format.assertInvalid(Format.CBOR.value(type), bytes(hex)).withMessageContaining("CBOR tag " + tag + " ");
		}
		Format.assertInvalid(Format.CBOR.value(Booking.class), bytes(AT + hex)).withMessageContaining("tag " + tag);
	}

	@Test
	void tagsThatKeepTheMeaningAndThoseOfJacksonAreRead() {
		assertThat(read("c074" + HexFormat.of().formatHex(TIME.toString().getBytes()), Instant.class)).isEqualTo(TIME);
		assertThat(read("d901028101", Set.class)).isEqualTo(Set.of(1));
		assertThat(read("d8404107", byte[].class)).isEqualTo(new byte[] { 7 });
		BigInteger large = BigInteger.TEN.pow(30);
		List<Object> values = List.of("again", "again", large, large.negate(), new BigDecimal(large, 2));
		byte[] stock = CBORMapper.builder()
			.enable(CBORWriteFeature.STRINGREF, CBORWriteFeature.WRITE_TYPE_HEADER)
			.build()
			.writeValueAsBytes(values);
		assertThat(read(HexFormat.of().formatHex(stock), List.class)).isEqualTo(values);
	}

	/** Read a value with the fast path, and with both parsers of Jackson alone. */
	private static Object read(String hex, Type type) {
		ValueCodec codec = Format.CBOR.value(type);
		Object value = codec.decode(bytes(hex));
		assertThat(((CborValueCodec) codec).jackson().decode(bytes(hex))).isEqualTo(value);
		ObjectMapper mapper = JacksonMappers.cbor(List.of());
		assertThat(mapper.<Object>readValue(new ByteArrayInputStream(HexFormat.of().parseHex(hex)),
				mapper.constructType(type)))
			.isEqualTo(value);
		return value;
	}

	private static Type generic(Class<?> type, Class<?>... arguments) {
		return ResolvableType.forClassWithGenerics(type, arguments).getType();
	}

	private static ByteBuf bytes(String hex) {
		return Unpooled.wrappedBuffer(HexFormat.of().parseHex(hex));
	}

	record Booking(Date at) {
	}

	record Flat(@JsonUnwrapped Booking booking) {
	}

}
