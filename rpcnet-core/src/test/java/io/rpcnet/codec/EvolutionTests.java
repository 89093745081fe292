package io.rpcnet.codec;

import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentMap;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import io.netty.buffer.Unpooled;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.core.ParameterizedTypeReference;
import org.springframework.core.ResolvableType;

import io.rpcnet.internal.codec.Format;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that peers with different versions of a type understand each other.
 */
class EvolutionTests {

	@ParameterizedTest
	@EnumSource
	void fieldThatWasAddedIsIgnored(Format format) {
		Wide sent = new Wide("a", 1, true, 2, Optional.of("b"), List.of("c"));
		assertThat(format.value(Narrow.class).decode(format.value(Wide.class).encode(sent))).isEqualTo(new Narrow("a"));
	}

	@ParameterizedTest
	@EnumSource
	void fieldThatWasRemovedIsTheDefault(Format format) {
		assertThat(format.value(Wide.class).decode(format.value(Narrow.class).encode(new Narrow("a"))))
			.isEqualTo(new Wide("a", 0, false, null, Optional.empty(), null));
	}

	@ParameterizedTest
	@EnumSource
	void nullIsTheDefaultOfAPrimitive(Format format) {
		assertThat(format.decode(Wide.class, """
				{"count": null, "flag": null, "optional": null}"""))
			.isEqualTo(new Wide(null, 0, false, null, Optional.empty(), null));
		assertThat(format.decode(int.class, "null")).isEqualTo(0);
	}

	@ParameterizedTest
	@EnumSource
	void numberMayGetWider(Format format) {
		assertThat(format.value(LongCount.class).decode(format.value(IntCount.class).encode(new IntCount(7))))
			.isEqualTo(new LongCount(7));
		assertThat(format.value(IntCount.class).decode(format.value(LongCount.class).encode(new LongCount(7))))
			.isEqualTo(new IntCount(7));
		assertThat(format.value(DoubleCount.class).decode(format.value(IntCount.class).encode(new IntCount(7))))
			.isEqualTo(new DoubleCount(7));
	}

	@ParameterizedTest
	@EnumSource
	void numberThatDoesNotFitIsAnInvalidArgumentThatNamesTheField(Format format) {
		Format
			.assertInvalid(format.value(IntCount.class), format.value(LongCount.class).encode(new LongCount(1L << 31)))
			.withMessageContaining("'count'");
		Format.assertInvalid(format.value(int.class), format.value(long.class).encode(1L << 31));
	}

	@ParameterizedTest
	@EnumSource
	void unknownConstantFailsWithItsNameAndTheFix(Format format) {
		for (Class<?> type : List.of(Plain.class, WithCreator.class)) {
			places(type).forEach((place, json) -> Format.assertInvalid(format.value(place), format.parse(json))
				.withMessageContainingAll(type.getSimpleName(), "'NEW'", "@JsonEnumDefaultValue"));
		}
		Format.assertInvalid(format.array(int.class, Plain.class), format.parse("[1, \"NEW\"]"))
			.withMessageContaining("'NEW'");
	}

	@ParameterizedTest
	@EnumSource
	void unknownConstantIsTheDefaultIfThereIsOne(Format format) {
		places(WithDefault.class).forEach((place, json) -> assertThat(format.decode(place, json)).as("%s", place)
			.isEqualTo(format.decode(place, json.replace("NEW", "UNKNOWN"))));
	}

	@ParameterizedTest
	@EnumSource
	void nameOfAnUnknownConstantIsShortAndOnOneLine(Format format) {
		Format.assertInvalid(format.value(Plain.class), format.value(String.class).encode("a\nb".repeat(1000)))
			.satisfies((ex) -> assertThat(ex.getMessage()).hasSizeLessThan(400).hasLineCount(1));
	}

	@ParameterizedTest
	@EnumSource
	void nullStaysInASetOfConstants(Format format) {
		Set<Plain> set = new HashSet<>(Arrays.asList(Plain.OLD, null));
		assertThat(format.roundTrip(generic(Set.class, Plain.class), set)).isEqualTo(set);
	}

	/** Return types that contain an enum, each with JSON that has the constant NEW. */
	private static Map<Type, String> places(Class<?> type) {
		Map<Type, String> places = new HashMap<>(Map.of(type, "\"NEW\"", generic(Optional.class, type), "\"NEW\"",
				generic(Holder.class, type), "{\"value\": \"NEW\"}"));
		Stream.<Class<?>>of(List.class, Set.class, HashSet.class, SortedSet.class, EnumSet.class)
			.forEach((items) -> places.put(generic(items, type), "[\"OLD\", \"NEW\"]"));
		Stream
			.<Class<?>>of(Map.class, HashMap.class, TreeMap.class, EnumMap.class, ConcurrentMap.class, Map.Entry.class)
			.forEach((map) -> places.put(generic(map, type, Integer.class), "{\"NEW\": 1}"));
		return places;
	}

	private static Type generic(Class<?> type, Class<?>... arguments) {
		return ResolvableType.forClassWithGenerics(type, arguments).getType();
	}

	@ParameterizedTest
	@EnumSource
	void positionOfAConstantIsNoName(Format format) {
		Format.assertInvalid(format.value(Plain.class), format.parse("0"));
		Format.assertInvalid(format.value(Plain.class), format.parse("\"0\""));
	}

	@ParameterizedTest
	@EnumSource
	void parameterThatWasAddedIsTheDefault(Format format) {
		ValueCodec longer = format.array(String.class, int.class, String.class, Optional.class, OptionalInt.class);
		assertThat((Object[]) longer.decode(format.array(String.class).encode(new Object[] { "a" })))
			.containsExactly("a", 0, null, Optional.empty(), OptionalInt.empty());
		assertThat((Object[]) longer.decode(format.parse("[null, null, null, null, null]"))).containsExactly(null, 0,
				null, Optional.empty(), OptionalInt.empty());
	}

	@ParameterizedTest
	@EnumSource
	void parameterThatWasRemovedIsIgnored(Format format) {
		assertThat((Object[]) format.array(String.class).decode(format.parse("""
				["a", {"b": [1]}, [2], null]"""))).containsExactly("a");
	}

	@ParameterizedTest
	@EnumSource
	void optionalIsEmptyWhenNull(Format format) {
		ParameterizedTypeReference<Optional<Narrow>> type = new ParameterizedTypeReference<>() {
		};
		assertThat(format.roundTrip(type, Optional.of(new Narrow("a")))).isEqualTo(Optional.of(new Narrow("a")));
		assertThat(format.roundTrip(type, Optional.empty())).isEqualTo(Optional.empty());
		assertThat(format.value(type).decode(Unpooled.wrappedBuffer(format.bytes(null)))).isEqualTo(Optional.empty());
		assertThat(format.roundTrip(OptionalLong.class, OptionalLong.of(1))).isEqualTo(OptionalLong.of(1));
		assertThat(format.roundTrip(OptionalLong.class, OptionalLong.empty())).isEqualTo(OptionalLong.empty());
	}

	record Narrow(String name) {

	}

	record Wide(String name, int count, boolean flag, Integer boxed, Optional<String> optional, List<String> list) {

	}

	record IntCount(int count) {

	}

	record LongCount(long count) {

	}

	record DoubleCount(double count) {

	}

	record Holder<T>(T value) {

	}

	enum WithCreator {

		OLD;

		@JsonCreator
		static WithCreator of(String name) {
			return valueOf(name);
		}

	}

	enum Plain {

		OLD

	}

	enum WithDefault {

		OLD, @JsonEnumDefaultValue
		UNKNOWN

	}

}
