package io.rpcnet.internal.codec.jackson;

import java.lang.reflect.Type;
import java.time.DayOfWeek;
import java.util.AbstractSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.ResolvableType;
import tools.jackson.databind.annotation.JsonDeserialize;

import io.rpcnet.internal.codec.Format;
import io.rpcnet.internal.codec.stream.CborTags;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link OrderedCollections} and {@link ArrivalOrder}.
 */
class OrderedCollectionsTests {

	private static final List<DayOfWeek> DAYS = List.of(DayOfWeek.SUNDAY, DayOfWeek.MONDAY, DayOfWeek.TUESDAY);

	@ParameterizedTest
	@ValueSource(classes = { Iterable.class, Collection.class, Set.class, AbstractSet.class, HashSet.class })
	void elementsKeepTheirOrder(Class<?> declared) {
		for (Format format : Format.values()) {
			assertThat(format.decode(type(declared, Integer.class), "[2, 3, 1]")).hasToString("[2, 3, 1]");
			assertThat(format.decode(type(declared, DayOfWeek.class), "[\"SUNDAY\", \"MONDAY\", \"TUESDAY\"]"))
				.hasToString(DAYS.toString());
		}
	}

	@ParameterizedTest
	@ValueSource(classes = { Map.class, HashMap.class })
	void entriesKeepTheirOrder(Class<?> declared) {
		for (Format format : Format.values()) {
			assertThat(format.decode(type(declared, Integer.class, Integer.class), "{\"2\": 0, \"3\": 0, \"1\": 0}"))
				.hasToString("{2=0, 3=0, 1=0}");
			assertThat(format.decode(type(declared, DayOfWeek.class, Integer.class), "{\"SUNDAY\": 1, \"MONDAY\": 2}"))
				.hasToString("{SUNDAY=1, MONDAY=2}");
		}
	}

	@ParameterizedTest
	@ValueSource(classes = { SortedSet.class, NavigableSet.class, TreeSet.class, ConcurrentSkipListSet.class })
	void unmarkedElementsOfASortedTypeAreSorted(Class<?> declared) {
		for (Format format : Format.values()) {
			assertThat(format.decode(type(declared, Integer.class), "[2, 3, 1]")).isInstanceOf(declared)
				.hasToString("[1, 2, 3]");
			assertThat(format.decode(type(declared, Object.class), "[2, 1]")).hasToString("[1, 2]");
			assertThat(format.decode(type(declared, DayOfWeek.class), "[\"SUNDAY\", \"MONDAY\"]"))
				.hasToString("[MONDAY, SUNDAY]");
		}
	}

	@ParameterizedTest
	@ValueSource(classes = { SortedMap.class, NavigableMap.class, TreeMap.class, ConcurrentNavigableMap.class,
			ConcurrentSkipListMap.class })
	void unmarkedEntriesOfASortedTypeAreSorted(Class<?> declared) {
		for (Format format : Format.values()) {
			assertThat(format.decode(type(declared, Integer.class, Integer.class), "{\"2\": 0, \"3\": 0, \"1\": 0}"))
				.isInstanceOf(declared)
				.hasToString("{1=0, 2=0, 3=0}");
		}
	}

	@ParameterizedTest
	@EnumSource
	void elementsThatAreNotComparableKeepTheirOrder(Format format) {
		assertThat(format.decode(type(SortedSet.class, Object.class), "[2, \"a\", 1, 2]")).hasToString("[2, a, 1]");
	}

	@ParameterizedTest
	@EnumSource
	void declaredClassesAreKept(Format format) {
		String days = "[\"SUNDAY\", \"MONDAY\"]";
		String hours = "{\"SUNDAY\": 1, \"MONDAY\": 2}";
		assertThat(format.decode(type(EnumSet.class, DayOfWeek.class), days)).isInstanceOf(EnumSet.class)
			.hasToString("[MONDAY, SUNDAY]");
		assertThat(format.decode(type(EnumMap.class, DayOfWeek.class, Integer.class), hours))
			.isInstanceOf(EnumMap.class)
			.hasToString("{MONDAY=2, SUNDAY=1}");
		assertThat(format.decode(type(HashSet.class, DayOfWeek.class), "[\"MONDAY\"]")).isInstanceOf(HashSet.class);
		assertThat(format.decode(type(HashMap.class, DayOfWeek.class, Integer.class), "{}"))
			.isInstanceOf(HashMap.class);
	}

	@ParameterizedTest
	@EnumSource
	void enumsInTheirNaturalOrderArriveInTheirOwnCollections(Format format) {
		assertThat(format.decode(type(Set.class, DayOfWeek.class), "[]")).isInstanceOf(EnumSet.class);
		assertThat(format.decode(type(Map.class, DayOfWeek.class, Integer.class), "{\"MONDAY\": 1}"))
			.isInstanceOf(EnumMap.class)
			.hasToString("{MONDAY=1}");
	}

	@ParameterizedTest
	@CsvSource({ "'[1, 3]', '[0, 1, 2, 3]'", "'[3, 1]', '[3, 2, 1, 0]'", "'[3, 1, 4]', '[3, 1, 4, 0, 2]'" })
	@SuppressWarnings("unchecked")
	void markedSetAcceptsMoreElements(String json, String expected) {
		ByteBuf tag = Unpooled.buffer().writeByte(0xDA).writeInt(CborTags.COMPARATOR);
		SortedSet<Integer> set = (SortedSet<Integer>) Format.CBOR.value(type(SortedSet.class, Integer.class))
			.decode(tag.writeBytes(Format.CBOR.parse(json)));
		set.addAll(List.of(2, 0, 1));
		assertThat(set).hasToString(expected);
	}

	@ParameterizedTest
	@EnumSource
	void sortedElementsNeedNoNaturalOrderAndKeepTheirTypeNames(Format format) {
		SortedSet<Rank> sent = new TreeSet<>(Comparator.comparing(Rank::toString));
		sent.addAll(List.of(new Rank.Named("b"), new Rank.Named("a")));
		assertThat(((Ranking) format.roundTrip(Ranking.class, new Ranking(sent))).ranks())
			.containsExactlyElementsOf(sent);
	}

	@ParameterizedTest
	@EnumSource
	void annotationsOfThePropertyApply(Format format) {
		assertThat(((Ranking) format.decode(Ranking.class, "{\"ranks\": null}")).ranks()).isEmpty();
		assertThat(((Ranking) format.decode(Ranking.class, "{\"ranks\": [null]}")).ranks()).isEmpty();
	}

	@ParameterizedTest
	@EnumSource
	void collectionsWithoutSettersKeepTheirOrder(Format format) {
		Week sent = new Week();
		DAYS.forEach((day) -> sent.getHours().put(day, 8));
		sent.getNumbers().addAll(List.of(2, 3, 1));
		Week received = (Week) format.roundTrip(Week.class, sent);
		assertThat(received.getHours().keySet()).containsExactlyElementsOf(DAYS);
		assertThat(received.getNumbers()).containsExactly(2, 3, 1);
	}

	@ParameterizedTest
	@EnumSource
	void propertyThatNamesASortedClassIsSorted(Format format) {
		assertThat(((Sorted) format.decode(Sorted.class, "{\"numbers\": [2, 3, 1]}")).numbers()).containsExactly(1, 2,
				3);
	}

	private static Type type(Class<?> raw, Class<?>... arguments) {
		return ResolvableType.forClassWithGenerics(raw, arguments).getType();
	}

	sealed interface Rank {

		record Named(String name) implements Rank {

		}

	}

	record Ranking(@JsonSetter(nulls = Nulls.AS_EMPTY, contentNulls = Nulls.SKIP) SortedSet<Rank> ranks) {

	}

	record Sorted(@JsonDeserialize(as = TreeSet.class) SortedSet<Integer> numbers) {

	}

	public static class Week {

		private final Map<DayOfWeek, Integer> hours = new LinkedHashMap<>();

		private final Set<Integer> numbers = new LinkedHashSet<>();

		public Map<DayOfWeek, Integer> getHours() {
			return this.hours;
		}

		public Set<Integer> getNumbers() {
			return this.numbers;
		}

	}

}
