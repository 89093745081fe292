package io.rpcnet.internal.codec;

import java.io.Serializable;
import java.lang.reflect.Type;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentMap;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonValue;
import io.netty.buffer.Unpooled;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.ResolvableType;
import org.springframework.util.ObjectUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.rpcnet.codec.PayloadCodec;
import io.rpcnet.codec.ValueCodec;
import io.rpcnet.internal.codec.InitializedBeans.Constructors;
import io.rpcnet.internal.codec.InitializedBeans.Selected;
import io.rpcnet.internal.contract.Contract;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a value that arrives as another one is reported, at startup or when it is
 * read.
 */
@ExtendWith(OutputCaptureExtension.class)
class ChangedValuesTests {

	@ParameterizedTest
	@ValueSource(classes = { Plain.class, WithCreator.class, WithDefault.class, WithCodedDefault.class })
	void unknownConstantIsReportedOnce(Class<?> type, CapturedOutput output) {
		assertReported(type, output, Map.of(type, "%s", generic(List.class, type), "[%s]", generic(Set.class, type),
				"[%s]", generic(Holder.class, type), "{\"value\":%s}"));
	}

	@ParameterizedTest
	@ValueSource(classes = { Plain.class, WithCreator.class, WithDefault.class, WithCodedDefault.class })
	void unknownKeyIsReportedOnce(Class<?> type, CapturedOutput output) {
		for (Class<?> map : List.of(Map.class, HashMap.class, EnumMap.class, TreeMap.class, ConcurrentMap.class,
				Map.Entry.class)) {
			assertReported(type, output, Map.of(generic(map, type, Integer.class), "{%s:1}"));
		}
	}

	@ParameterizedTest
	@EnumSource
	void namesInsideTheValuesOfAMapAreNoKeys(Format format, CapturedOutput output) {
		PayloadCodec fresh = (format == Format.CBOR) ? Format.cbor() : Format.json();
		assertThat(fresh.value(generic(HashMap.class, Plain.class, Object.class))
			.decode(format.parse("{\"A\":{\"inner\":{}},\"NEW\":{\"other\":1}}")))
			.isEqualTo(Map.of(Plain.A, Map.of("inner", Map.of())));
		assertThat(output).contains("'NEW'").doesNotContain("'inner'");
	}

	@Test
	void blankConstantIsReportedAndHidesNoOther(CapturedOutput output) {
		Format.cbor().value(Plain[].class).decode(Format.CBOR.parse("[\"\", \"\", \"NEW\"]"));
		assertThat(output).containsOnlyOnce("the received value ''").containsOnlyOnce("the received value 'NEW'");
	}

	private static void assertReported(Class<?> type, CapturedOutput output, Map<Type, String> places) {
		for (Format format : Format.values()) {
			places.forEach((place, json) -> {
				int start = output.length();
				ValueCodec codec = ((format == Format.CBOR) ? Format.cbor() : Format.json()).value(place);
				Stream.of("\"A\"", "\"NEW\"", "\"NEWER\"")
					.forEach((text) -> codec.decode(format.parse(json.formatted(text))));
				assertThat(output.toString().substring(start)).as("%s in %s", place, format)
					.containsOnlyOnce("has no constant")
					.contains(type.getName(), "'NEW'");
			});
		}
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			Labeled      | such as A, are not read back
			SameLabel    | are not read back
			Numbered     | such as A, are not read back
			WithOrdinal  | written as an ordinal
			""")
	void typeThatChangesItsValuesIsReportedAtStartup(String name, String warning, CapturedOutput output)
			throws Exception {
		check(Class.forName(getClass().getName() + "$" + name));
		assertThat(output).containsOnlyOnce(warning).doesNotContain("has no constant");
	}

	@Test
	void beanThatLosesItsInitialValuesIsReportedAtStartup(CapturedOutput output) throws Exception {
		check(Constructors.class);
		assertThat(output).containsOnlyOnce("The fields [on] of");
	}

	@ParameterizedTest
	@ValueSource(
			classes = { Plain.class, WithCreator.class, WithDefault.class, WithCodedDefault.class, Selected.class })
	void typeThatKeepsItsValuesIsNotReported(Class<?> type, CapturedOutput output) {
		check(type);
		assertThat(output).doesNotContain(type.getName());
	}

	@ParameterizedTest
	@EnumSource
	void recommendedAnnotationKeepsInitialValues(Format format) {
		assertThat(((Constructors) format.decode(Constructors.class, "{}")).on).isFalse();
		assertThat(((Selected) format.decode(Selected.class, "{}")).on).isTrue();
	}

	@Test
	void uuidThatIsReadAsAStringIsReportedOnce(CapturedOutput output) {
		UUID id = new UUID(1, 2);
		PayloadNames names = new PayloadNames(Contract.of(Ids.class).methods().get(0), List.of(), true, null);
		Map<Type, Object> places = Map.of(String.class, id, String[].class, List.of(id),
				generic(List.class, String.class), List.of(id, id), generic(Holder.class, String.class),
				new Holder<>(id));
		places.forEach((place, value) -> {
			int start = output.length();
			Object read = Format.cbor()
				.with(names)
				.value(place)
				.decode(Unpooled.wrappedBuffer(Format.CBOR.bytes(value)));
			assertThat(ObjectUtils.nullSafeToString(read)).contains("AAAAAAAAAAEAAAAAAAAAAg==");
			assertThat(output.toString().substring(start)).as("%s", place).containsOnlyOnce("is read as Base64");
		});
	}

	@Test
	void uuidThatIsReadUntypedIsReportedOnce(CapturedOutput output) {
		UUID id = new UUID(1, 2);
		Holder<UUID> holder = new Holder<>(id);
		Map<Type, Object> places = Map.of(Object.class, new Holder<>(List.of(holder, holder)), JsonNode.class, holder,
				ObjectNode.class, holder, ArrayNode.class, List.of(holder), Open.class, holder,
				generic(Map.class, String.class, Object.class), holder, generic(Holder.class, JsonNode.class), holder,
				generic(Holder.class, Serializable.class), holder);
		places.forEach((place, value) -> {
			int start = output.length();
			receive(place, value);
			assertThat(output.toString().substring(start)).as("%s", place)
				.containsOnlyOnce("/value', where this side declares an untyped value");
		});
	}

	@Test
	void declaredBytesAndUntypedBytesOfAnotherLengthAreNotReported(CapturedOutput output) {
		receive(generic(Holder.class, UUID.class), new Holder<>(new UUID(1, 2)));
		receive(generic(Holder.class, byte[].class), new Holder<>(new byte[16]));
		receive(Object.class, new Holder<>(new byte[15]));
		assertThat(output).doesNotContain("16 bytes");
	}

	@ParameterizedTest
	@ValueSource(strings = { "{}", "{\"value\":null}", "{\"value\":[1,{\"a\":null}]}" })
	void treeIsTheSameInBothFormats(String json) {
		Type type = generic(Holder.class, JsonNode.class);
		assertThat(Format.CBOR.decode(type, json)).isEqualTo(Format.JSON.decode(type, json));
	}

	private static void receive(Type type, Object value) {
		PayloadNames names = new PayloadNames(Contract.of(Ids.class).methods().get(0), List.of(), true, null);
		Format.cbor().with(names).value(type).decode(Unpooled.wrappedBuffer(Format.CBOR.bytes(value)));
	}

	private static Type generic(Class<?> type, Class<?>... arguments) {
		return ResolvableType.forClassWithGenerics(type, arguments).getType();
	}

	private static void check(Class<?> type) {
		JacksonPayloadCodec cbor = Format.cbor();
		cbor.value(generic(Holder.class, type));
		cbor.prepare();
	}

	interface Ids {

		String next();

	}

	record Holder<T>(T value) {
	}

	static class Open {

		final Map<String, Object> rest = new HashMap<>();

		@JsonAnySetter
		void set(String name, Object value) {
			this.rest.put(name, value);
		}

	}

	record WithOrdinal(@JsonFormat(shape = JsonFormat.Shape.NUMBER) Plain value) {
	}

	enum Plain {

		A

	}

	@JsonFormat(shape = JsonFormat.Shape.NUMBER)
	enum Numbered {

		A

	}

	enum WithDefault {

		@JsonEnumDefaultValue
		A

	}

	enum WithCodedDefault {

		@JsonEnumDefaultValue
		OTHER;

		@JsonValue
		String code() {
			return "A";
		}

	}

	enum WithCreator {

		A;

		@JsonCreator
		static WithCreator of(String text) {
			return "A".equals(text) ? A : null;
		}

	}

	enum Labeled {

		A;

		@JsonCreator
		static Labeled of(String text) {
			return valueOf(text);
		}

		@Override
		public String toString() {
			return "Active";
		}

	}

	enum SameLabel {

		A, B;

		@Override
		public String toString() {
			return "Same";
		}

	}

}
