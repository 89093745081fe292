package io.rpcnet.internal.codec;

import java.lang.management.ManagementFactory;
import java.lang.ref.Reference;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.google.protobuf.BytesValue;
import com.google.protobuf.DescriptorProtos.SourceCodeInfo;
import com.google.protobuf.DescriptorProtos.SourceCodeInfo.Location;
import com.google.protobuf.ListValue;
import com.google.protobuf.Message;
import com.google.protobuf.StringValue;
import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.core.ResolvableType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.rpcnet.codec.ValueCodec;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link DecodedSize}.
 */
class DecodedSizeTests {

	private static final int COUNT = 70_000;

	private static final Row ROW = new Row(1_000_000, "abc", 1_000_000);

	static Stream<Arguments> elements() {
		Map<String, Integer> wide = IntStream.range(0, 8).boxed().collect(Collectors.toMap((i) -> "key" + i, (i) -> i));
		return Stream.of(Arguments.of(Row.class, ROW), Arguments.of(String.class, "some text"),
				Arguments.of(type(List.class, Integer.class), Collections.nCopies(20, 1)),
				Arguments.of(Long.class, 1000L), Arguments.of(Double.class, 0.5),
				Arguments.of(byte[].class, new byte[30]), Arguments.of(long[].class, new long[10]),
				Arguments.of(type(Map.class, String.class, Integer.class), Map.of("a", 1)),
				Arguments.of(type(Map.class, String.class, Integer.class), Map.of()),
				Arguments.of(type(Map.class, String.class, Integer.class), wide),
				Arguments.of(type(Set.class, Integer.class), Set.of(1)),
				Arguments.of(type(Set.class, String.class), wide.keySet()),
				Arguments.of(type(List.class, Integer.class), List.of(1)),
				Arguments.of(Object.class, Map.of("a", List.of("b", 1000))),
				Arguments.of(JsonNode.class, new JsonMapper().readTree("{\"a\":[\"b\",20]}")),
				Arguments.of(Shape.class, new Circle(1)), Arguments.of(Basket.class, new Basket()),
				Arguments.of(Order.class, new Order(UUID.randomUUID(), Instant.now(), LocalDateTime.now(),
						new BigDecimal("12.50"), Optional.of("tea"), List.of(ROW))));
	}

	@ParameterizedTest
	@Tag("slow")
	@MethodSource("elements")
	void estimateIsCloseToTheHeapThatValuesTake(Type type, Object element) {
		for (Format format : Format.values()) {
			ValueCodec codec = format.value(listOf(type));
			assertClose(codec, codec.encode(Collections.nCopies(COUNT, element)), type + " in " + format);
		}
	}

	static Stream<Message> messages() {
		Value text = Value.newBuilder().setStringValue("some text").build();
		Value map = Value.newBuilder().setStructValue(Struct.newBuilder().putFields("a", text)).build();
		return Stream.concat(
				Stream.of(Value.getDefaultInstance(), text, map)
					.map((value) -> ListValue.newBuilder().addAllValues(Collections.nCopies(COUNT, value)).build()),
				Stream.of(Location.newBuilder().addAllPath(Collections.nCopies(20 * COUNT, 1)).build()));
	}

	@ParameterizedTest(name = "{index}")
	@Tag("slow")
	@MethodSource("messages")
	void estimateIsCloseToTheHeapThatAMessageTakes(Message message) {
		ValueCodec codec = new ProtobufPayloadCodec().value(message.getClass());
		assertClose(codec, codec.encode(message), message.getClass().getName());
	}

	@Test
	void anyBytesHaveAnEstimateAsAMessage() {
		ValueCodec codec = new ProtobufPayloadCodec().value(ListValue.class);
		Value text = Value.newBuilder().setStringValue("some text").build();
		byte[] valid = ListValue.newBuilder().addAllValues(Collections.nCopies(100, text)).build().toByteArray();
		assertThat(DecodedSize.supports(codec)).isTrue();
		assertThat(retained(codec, Unpooled.wrappedBuffer(valid))).isBetween(8_000L, 14_000L);
		Random random = new Random(42);
		for (int i = 0; i < 2000; i++) {
			byte[] damaged = valid.clone();
			damaged[random.nextInt(40)] = (byte) random.nextInt();
			assertThat(retained(codec, Unpooled.wrappedBuffer(damaged))).isBetween(0L, 200L * valid.length);
		}
	}

	@Test
	void longListOfAMessageNeedsRoomToGrow() {
		ValueCodec codec = new ProtobufPayloadCodec().value(SourceCodeInfo.class);
		Location few = Location.newBuilder().addAllPath(Collections.nCopies(100, 1)).build();
		Location many = Location.newBuilder().addAllPath(Collections.nCopies(100 * 1000, 1)).build();
		assertThat(growth(codec,
				codec.encode(SourceCodeInfo.newBuilder().addAllLocation(Collections.nCopies(1000, few)).build())))
			.isEqualTo(6);
		assertThat(growth(codec, codec.encode(SourceCodeInfo.newBuilder().addLocation(many).build()))).isBetween(12L,
				13L);
	}

	@Test
	void longTextOfAMessageNeedsBuffersIfItIsWide() {
		ValueCodec text = new ProtobufPayloadCodec().value(StringValue.class);
		String ascii = "x".repeat(COUNT);
		assertThat(growth(text, text.encode(StringValue.of(ascii)))).isEqualTo(3);
		assertThat(growth(text, text.encode(StringValue.of(ascii + "€")))).isEqualTo(9);
		assertThat(growth(new ProtobufPayloadCodec().value(BytesValue.class), text.encode(StringValue.of(ascii + "€"))))
			.isEqualTo(3);
	}

	private static void assertClose(ValueCodec codec, ByteBuf data, String description) {
		long estimate = retained(codec, data);
		codec.decode(data);
		long before = usedHeap();
		Object decoded = codec.decode(data);
		long taken = usedHeap() - before;
		Reference.reachabilityFence(decoded);
		Reference.reachabilityFence(data);
		assertThat((double) estimate / taken).as(description).isBetween(0.67, 1.5);
	}

	@ParameterizedTest
	@EnumSource
	void declaredTypeDecides(Format format) {
		ByteBuf rows = format.value(listOf(Row.class)).encode(Collections.nCopies(1000, ROW));
		assertThat(retained(format.value(listOf(Row.class)), rows)).isBetween(80_000L, 100_000L);
		assertThat(retained(format.value(Object.class), rows)).isGreaterThan(300_000L);
	}

	@ParameterizedTest
	@EnumSource
	void eachArgumentHasItsType(Format format) {
		ValueCodec codec = format.array(long[].class, listOf(Row.class));
		ByteBuf data = codec.encode(new Object[] { new long[10_000], Collections.nCopies(1000, ROW) });
		assertThat(retained(codec, data)).isBetween(160_000L, 180_000L);
	}

	@ParameterizedTest
	@EnumSource
	void longTextNeedsBuffersEvenIfItIsCutOff(Format format) {
		ValueCodec codec = format.value(String.class);
		ByteBuf ascii = Unpooled.copiedBuffer(codec.encode("x\n".repeat(COUNT)));
		ByteBuf wide = Unpooled.copiedBuffer(codec.encode("x".repeat(2 * COUNT) + "€"));
		assertThat(growth(codec, ascii)).isEqualTo(5);
		assertThat(growth(codec, ascii.slice(0, COUNT))).isEqualTo(5);
		assertThat(growth(codec, wide)).isEqualTo(8);
	}

	@Test
	void longTextInFragmentsNeedsFewerBuffers() {
		ValueCodec codec = Format.CBOR.value(Object.class);
		assertThat(growth(codec, inFragments(codec.encode("x".repeat(COUNT))))).isEqualTo(3);
		assertThat(growth(codec, inFragments(codec.encode("x".repeat(COUNT) + "€")))).isEqualTo(5);
	}

	@Test
	void textThatIsSmallForTheHeapIsNotSearchedForWideCharacters() {
		ValueCodec codec = Format.CBOR.value(String.class);
		assertThat(DecodedSize.of(codec, codec.encode("x".repeat(COUNT)), Long.MAX_VALUE).peak() / COUNT).isEqualTo(8);
	}

	@ParameterizedTest
	@MethodSource("elements")
	void usualCborHasTheEstimateThatJacksonsTokensGive(Type type, Object element) {
		ValueCodec codec = Format.CBOR.value(listOf(type));
		ByteBuf data = codec.encode(Collections.nCopies(20_000, element));
		assertThat(retained(codec, data)).isCloseTo(retained(Outcomes.jackson(codec), data),
				Percentage.withPercentage(8));
	}

	@Test
	void worstCaseOfNumbersIsCloseToTheirSize() {
		for (Type type : List.of(long[].class, listOf(Long.class), listOf(Double.class))) {
			ValueCodec codec = Format.CBOR.value(type);
			ByteBuf data = Format.CBOR.value(Object.class).encode(Collections.nCopies(1000, 1));
			assertThat(DecodedSize.worst(codec, data, 0).needed()).isBetween(retained(codec, data),
					40L * data.readableBytes());
		}
	}

	@ParameterizedTest
	@MethodSource("elements")
	void worstCaseIsAboveTheEstimate(Type type, Object element) {
		for (Format format : Format.values()) {
			for (ValueCodec codec : List.of(format.value(listOf(type)), format.value(Object.class))) {
				ByteBuf data = inFragments(codec.encode(Collections.nCopies(2000, element)));
				assertThat(countedWorst(codec, data)).isGreaterThanOrEqualTo(retained(codec, data));
			}
		}
	}

	@ParameterizedTest
	@EnumSource
	void worstCaseDependsOnTheNumberOfValuesIfMemoryIsShort(Format format) {
		ValueCodec codec = format.value(listOf(String.class));
		ByteBuf data = codec.encode(Collections.nCopies(1000, "x".repeat(100)));
		assertThat(countedWorst(codec, data)).isLessThan(5L * data.readableBytes());
		assertThat(DecodedSize.worst(codec, data, Long.MAX_VALUE).needed()).isEqualTo(200L * data.readableBytes());
	}

	@ParameterizedTest
	@EnumSource
	void worstCaseOfLongTextCoversItsCopies(Format format) {
		ValueCodec codec = format.value(String.class);
		ByteBuf data = codec.encode("x".repeat(1_000_000) + "\u20ac");
		assertThat(DecodedSize.worst(codec, data, 10L * data.readableBytes()).needed())
			.isBetween(DecodedSize.of(codec, data, Long.MAX_VALUE).needed(), 5L * data.readableBytes());
	}

	@Test
	void worstCaseOfAnyBytesIsAboveTheirEstimate() {
		ValueCodec codec = Format.CBOR.value(Object.class);
		Random random = new Random(142);
		for (int i = 0; i < 500; i++) {
			ByteBuf data = codec.encode(Collections.nCopies(50, Map.of("key", List.of(-0.5, "text", Map.of()))));
			data.setByte(random.nextInt(data.readableBytes()), random.nextInt());
			assertThat(countedWorst(codec, data)).isGreaterThanOrEqualTo(retained(codec, data));
		}
	}

	private static long countedWorst(ValueCodec codec, ByteBuf data) {
		return DecodedSize.worst(codec, data, 10L * data.readableBytes()).retained();
	}

	private static ByteBuf inFragments(ByteBuf data) {
		return Unpooled.wrappedBuffer(data.readRetainedSlice(1001), data);
	}

	@ParameterizedTest
	@EnumSource
	void fieldInitializersCountUnlessThePayloadReplacesThem(Format format) {
		ValueCodec codec = format.value(listOf(Basket.class));
		ByteBuf empty = format.parse("[" + "{},".repeat(99) + "{}]");
		assertThat(retained(codec, empty)).isBetween(400_000L, 430_000L);
		assertThat(countedWorst(codec, empty)).isGreaterThan(400_000L);
		assertThat(retained(codec, codec.encode(Collections.nCopies(100, new Basket())))).isLessThan(12_000L);
	}

	@ParameterizedTest
	@EnumSource
	void scanEndsAtTheLimit(Format format) {
		ValueCodec codec = format.value(listOf(Row.class));
		assertThat(DecodedSize.of(codec, codec.encode(Collections.nCopies(1000, ROW)), 500).retained()).isBetween(501L,
				600L);
	}

	@ParameterizedTest
	@EnumSource
	void largePayloadInFragmentsIsDecodedIntact(Format format) {
		ValueCodec codec = format.value(listOf(String.class));
		List<String> texts = IntStream.range(0, 600)
			.mapToObj((i) -> "x".repeat(i * 17) + "é€😀".repeat(i % 3))
			.toList();
		ByteBuf data = codec.encode(texts);
		assertThat(codec.decode(inFragments(data))).isEqualTo(texts);
	}

	private static long retained(ValueCodec codec, ByteBuf data) {
		return DecodedSize.of(codec, data, Long.MAX_VALUE).retained();
	}

	private static long growth(ValueCodec codec, ByteBuf data) {
		return Math.round((double) DecodedSize.of(codec, data, 10L * COUNT).peak() / data.readableBytes());
	}

	private static long usedHeap() {
		// The serial collector compacts completely only each fourth time
		return IntStream.range(0, 4).mapToLong((i) -> {
			System.gc();
			return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
		}).min().orElseThrow();
	}

	private static Type listOf(Type element) {
		return ResolvableType.forClassWithGenerics(List.class, ResolvableType.forType(element)).getType();
	}

	private static Type type(Class<?> raw, Class<?>... arguments) {
		return ResolvableType.forClassWithGenerics(raw, arguments).getType();
	}

	public record Row(int id, String name, long cents) {
	}

	public record Order(UUID id, Instant created, LocalDateTime due, BigDecimal total,
			@JsonProperty("remark") Optional<String> note, List<Row> rows) {
	}

	public static class Basket {

		public String state = "new";

		public List<String> lines = new ArrayList<>(1000);

	}

	public sealed interface Shape permits Circle, Square {

	}

	public record Circle(double radius) implements Shape {
	}

	public record Square(double side) implements Shape {
	}

}
