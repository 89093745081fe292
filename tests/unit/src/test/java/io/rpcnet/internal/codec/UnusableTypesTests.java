package io.rpcnet.internal.codec;

import java.io.IOException;
import java.lang.reflect.Type;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import javax.tools.ToolProvider;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.http.HttpHeaders;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;
import org.springframework.util.ReflectionUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.annotation.JsonPOJOBuilder;
import tools.jackson.databind.module.SimpleModule;

import io.rpcnet.RpcException;
import io.rpcnet.codec.ValueCodec;
import io.rpcnet.internal.codec.ImmutableSamples.Partial;
import io.rpcnet.internal.codec.ValueTypesTests.Bean;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link UnusableTypes}.
 */
class UnusableTypesTests {

	static Stream<Type> usable() {
		return types(Usable.class);
	}

	static Stream<Type> unreadable() {
		return types(Unreadable.class);
	}

	private static Stream<Type> types(Class<?> samples) {
		return Arrays.stream(samples.getDeclaredFields()).map((field) -> field.getGenericType());
	}

	@ParameterizedTest
	@MethodSource("usable")
	void whatJacksonCanUseIsNotDoubted(Type type) {
		for (Format format : Format.values()) {
			assertThat(obstacle(format.value(type), true)).isNull();
			assertThat(obstacle(format.value(type), false)).isNull();
		}
	}

	@ParameterizedTest
	@MethodSource("unreadable")
	void whatCannotBeReadIsNamedWithTheReason(Type type) {
		for (Format format : Format.values()) {
			assertThat(obstacle(format.value(type), true)).contains("cannot read")
				.containsAnyOf("UnusableTypesTests.Hidden has no constructor",
						"UnusableTypesTests.Abstract is abstract", "UnusableTypesTests.HiddenList has no constructor",
						"UnusableTypesTests.AbstractMap is abstract", "UnusableTypesTests.Key cannot be the key",
						" MultiValueMap<", " HttpHeaders.");
			assertThat(obstacle(format.value(type), false)).isNull();
		}
	}

	@ParameterizedTest
	@EnumSource
	void whatWouldLoseAllItHoldsIsNamed(Format format) {
		for (Type type : List.of(Mute.class, Mute[].class)) {
			assertThat(obstacle(format.value(type), false)).contains("cannot write")
				.contains("UnusableTypesTests.Mute has no getters");
		}
	}

	private static String obstacle(ValueCodec codec, boolean reading) {
		return (codec instanceof JacksonCodec jackson) ? jackson.obstacle(reading) : null;
	}

	@Test
	void messageSpellsTheTypeAsItIsDeclared() {
		Type type = ReflectionUtils.findField(Unreadable.class, "keys").getGenericType();
		assertThat(obstacle(Format.CBOR.value(type), true)).contains(" Map<UnusableTypesTests.Key, Integer> ",
				"application/cbor");
	}

	@Test
	void builderOfLombokDoesNotCount() {
		assertThat(obstacle(Format.CBOR.value(Lombok.class), true)).contains("builder").contains("@AllArgsConstructor");
	}

	@Test
	void whenNamesOfParametersAreMissingThenSaysHowToKeepThem(@TempDir Path folder) throws Exception {
		Class<?> type = compileWithoutNames(folder);
		JacksonCodec codec = (JacksonCodec) JacksonPayloadCodec.cbor(List.of(), List::of).value(type);
		assertThat(codec.obstacle(true)).contains("'-parameters'");
	}

	private static Class<?> compileWithoutNames(Path folder) throws IOException, ClassNotFoundException {
		Path source = Files.writeString(folder.resolve("Order.java"), """
				public class Order {
					private final String id;
					public Order(String id, int count) { this.id = id; }
					public String getId() { return this.id; }
				}""");
		assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", source.toString()))
			.isZero();
		return new URLClassLoader(new URL[] { folder.toUri().toURL() }).loadClass("Order");
	}

	@Test
	void constructorsThatTakeOnlyPartOfTheFieldsDoNotCount() {
		JacksonCodec codec = (JacksonCodec) Format.CBOR.value(Partial.class);
		assertThat(codec.obstacle(true)).contains("Partial has no constructor that Jackson can use");
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> codec.decode(codec.encode(new Partial("a", 1))))
			.withMessageContaining("Partial has no constructor that Jackson can use");
	}

	@Test
	void whenOnlyModuleBeanKnowsTheTypeThenSaysWhereToNameIt() {
		SimpleModule module = new SimpleModule().addAbstractTypeMapping(Abstract.class, Concrete.class);
		JacksonPayloadCodec cbor = JacksonPayloadCodec.cbor(List.of(), () -> List.of(module));
		assertThat(obstacle(cbor.value(Abstract.class), true)).contains("bean")
			.contains("META-INF/services/tools.jackson.databind.JacksonModule");
		assertThat(obstacle(cbor.value(Hidden.class), true)).contains("Hidden has no constructor");
		assertThat(obstacle(cbor.asJson().value(Abstract.class), true)).contains("bean");
	}

	@Test
	void moduleKnowsBetter() {
		SimpleModule module = new SimpleModule().addAbstractTypeMapping(Abstract.class, Concrete.class);
		ValueCodec codec = JacksonPayloadCodec.cbor(List.of(module), List::of).value(Abstract.class);
		assertThat(obstacle(codec, true)).isNull();
	}

	record Usable<T>(Object any, JsonNode tree, Number number, CharSequence text, T variable, Generic<Bean> generic,
			Map<UUID, List<Bean>> map, Map<TimeUnit, Bean[]> enums, Optional<Bean> optional, Bean bean, Named named,
			List<Named> list, Holder holder, Sealed sealed, List<Sealed> sealedList, Replaced replaced, Built built,
			Made made, ArrayBlockingQueue<Bean> queue, LinkedMultiValueMap<String, Bean> values, Text own,
			Recursive recursive, Exception exception, Iterable<Bean> iterable, Empty empty) {

	}

	record Unreadable(Hidden hidden, List<Hidden> list, Map<String, Hidden[]> map, Optional<Hidden> optional,
			Generic<Hidden> generic, Abstract type, Map<Key, Integer> keys, Generic<Map<Key, Integer>> deepKeys,
			HiddenList unmakeable, AbstractMap own, MultiValueMap<String, Bean> values, HttpHeaders headers) {

	}

	record Generic<T>(T value, List<T> more) {

	}

	record Key(String name, int number) {

	}

	record Empty() {

	}

	public static final class Hidden {

		private final String name;

		Hidden(String name, int ignored) {
			this.name = name;
		}

		public String getName() {
			return this.name;
		}

	}

	static final class HiddenList extends ArrayList<String> {

		HiddenList(int first, int second) {
			super(List.of(first + "", second + ""));
		}

	}

	interface AbstractMap extends Map<String, Bean> {

	}

	// The class that Lombok generates for @Value and @Builder
	public static final class Lombok {

		private final String name;

		private final int size;

		Lombok(String name, int size) {
			this.name = name;
			this.size = size;
		}

		public String getName() {
			return this.name;
		}

		public int getSize() {
			return this.size;
		}

		public static LombokBuilder builder() {
			return new LombokBuilder();
		}

		public static class LombokBuilder {

			public Lombok build() {
				return new Lombok("", 0);
			}

		}

	}

	static final class Mute {

		private final String name;

		Mute(String name) {
			this.name = name;
		}

		@Override
		public String toString() {
			return this.name;
		}

	}

	interface Abstract {

		String getName();

	}

	record Concrete(String name) implements Abstract {

		@Override
		public String getName() {
			return this.name;
		}

	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
	interface Named {

	}

	record Holder(@JsonTypeInfo(use = JsonTypeInfo.Id.NAME) Abstract value,
			@JsonTypeInfo(use = JsonTypeInfo.Id.NAME) List<Abstract> values) {

	}

	sealed interface Sealed {

	}

	record One(String name) implements Sealed {

	}

	@JsonDeserialize(as = Replacement.class)
	interface Replaced {

	}

	record Replacement(String name) implements Replaced {

	}

	record Recursive(Recursive parent, List<Recursive> children) {

	}

	@JsonDeserialize(builder = Built.Builder.class)
	public static final class Built {

		private final String name;

		private Built(String name) {
			this.name = name;
		}

		public String getName() {
			return this.name;
		}

		@JsonPOJOBuilder(withPrefix = "")
		public static class Builder {

			private String name;

			public Builder name(String name) {
				this.name = name;
				return this;
			}

			public Built build() {
				return new Built(this.name);
			}

		}

	}

	public static final class Made {

		private final String name;

		private Made(String name) {
			this.name = name;
		}

		public String getName() {
			return this.name;
		}

		@JsonCreator
		static Made of(String name) {
			return new Made(name);
		}

	}

	static final class Text {

		private final String text;

		private Text(String text) {
			this.text = text;
		}

		@JsonCreator
		static Text of(String text) {
			return new Text(text);
		}

		@JsonValue
		String text() {
			return this.text;
		}

	}

}
