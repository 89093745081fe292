package io.rpcnet.internal.codec.jackson;

import java.lang.reflect.Type;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import org.junit.jupiter.api.Test;
import org.springframework.core.ParameterizedTypeReference;
import org.springframework.core.ResolvableType;
import tools.jackson.dataformat.cbor.CBORMapper;

import io.rpcnet.codec.ValueCodec;
import io.rpcnet.internal.codec.ApplicationJackson;
import io.rpcnet.internal.codec.CborPayloadCodec;
import io.rpcnet.internal.codec.Format;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ComparatorMarks}.
 */
class ComparatorMarksTests {

	private static final Type SORTED = type(SortedSet.class, Integer.class);

	private static final List<Integer> ORDER = List.of(2, 3, 1);

	private final SortedSet<Integer> numbers = new TreeSet<>(Comparator.comparing(ORDER::indexOf));

	private final SortedMap<String, Integer> counts = new TreeMap<>(Comparator.reverseOrder());

	private final Scores scores = new Scores(this.numbers, this.counts);

	ComparatorMarksTests() {
		this.numbers.addAll(ORDER);
		this.counts.putAll(Map.of("a", 1, "b", 2));
	}

	@Test
	void wholePayloadKeepsItsOrder() {
		assertThat(Format.CBOR.roundTrip(SORTED, this.numbers)).hasToString("[2, 3, 1]");
		ValueCodec arguments = Format.CBOR.array(SORTED, type(TreeMap.class, String.class, Integer.class));
		assertThat((Object[]) arguments.decode(arguments.encode(new Object[] { this.numbers, this.counts })))
			.extracting(Object::toString)
			.containsExactly("[2, 3, 1]", "{b=2, a=1}");
	}

	@Test
	void stringsKeepTheirOrder() {
		assertThat(Format.CBOR.roundTrip(type(SortedSet.class, String.class), this.counts.keySet()))
			.hasToString("[b, a]");
	}

	@Test
	void componentsKeepTheirOrderAlsoInASealedType() {
		assertThat(Format.CBOR.roundTrip(Scores.class, this.scores)).hasToString(this.scores.toString());
		Result result = new Result.Ranked(this.scores);
		assertThat(Format.CBOR.roundTrip(Result.class, result)).hasToString(result.toString());
	}

	@Test
	void elementsKeepTheirOrder() {
		assertThat(Format.CBOR.roundTrip(new ParameterizedTypeReference<List<Optional<SortedSet<Integer>>>>() {
		}, List.of(Optional.of(this.numbers)))).hasToString("[Optional[[2, 3, 1]]]");
	}

	@Test
	void markAppliesToOneElement() {
		ByteBuf sent = Format.CBOR.array(SORTED, type(List.class, Integer.class))
			.encode(new Object[] { this.numbers, ORDER });
		assertThat(Format.CBOR.value(new ParameterizedTypeReference<List<SortedSet<Integer>>>() {
		}).decode(sent)).hasToString("[[2, 3, 1], [1, 2, 3]]");
	}

	@Test
	void whenSenderDeclaresASetThenReceiverSorts() {
		ByteBuf sent = Format.CBOR.value(type(Set.class, Integer.class)).encode(this.numbers);
		assertThat(Format.CBOR.value(SORTED).decode(sent)).hasToString("[1, 2, 3]");
	}

	@Test
	void otherReadersIgnoreTheMark() {
		ByteBuf sent = Format.CBOR.value(Scores.class).encode(this.scores);
		assertThat(ByteBufUtil.hexDump(sent)).contains("da00525043");
		assertThat(new CBORMapper().readValue(ByteBufUtil.getBytes(sent), Scores.class))
			.hasToString("Scores[numbers=[1, 2, 3], counts={a=1, b=2}]");
		assertThat(CborPayloadCodec.of(ApplicationJackson.none()).value(Plain.class).decode(sent))
			.hasToString("Plain[numbers=[2, 3, 1], counts={b=2, a=1}]");
	}

	@Test
	void typeNamesOfAPropertyAreStillWritten() {
		SortedSet<Object> items = new TreeSet<>(Comparator.comparing(Object::toString).reversed());
		items.addAll(List.of(new Item(1), new Item(2)));
		assertThat(((Items) Format.CBOR.roundTrip(Items.class, new Items(items))).items()).containsExactly(new Item(2),
				new Item(1));
	}

	@Test
	void whereNoMarkArrivesThenReceiverSorts() {
		assertThat(((Flat) Format.CBOR.roundTrip(Flat.class, new Flat(this.scores))).scores().numbers())
			.containsExactly(1, 2, 3);
		assertThat(Format.JSON.roundTrip(SORTED, this.numbers)).hasToString("[1, 2, 3]");
	}

	private static Type type(Class<?> raw, Class<?>... arguments) {
		return ResolvableType.forClassWithGenerics(raw, arguments).getType();
	}

	record Scores(SortedSet<Integer> numbers, SortedMap<String, Integer> counts) {

	}

	record Plain(List<Integer> numbers, Map<String, Integer> counts) {

	}

	record Flat(@JsonUnwrapped Scores scores) {

	}

	record Item(int number) {

	}

	record Items(@JsonTypeInfo(use = JsonTypeInfo.Id.NAME) @JsonSubTypes(@JsonSubTypes.Type(name = "item",
			value = Item.class)) SortedSet<Object> items) {

	}

	sealed interface Result {

		record Ranked(Scores scores) implements Result {

		}

	}

}
