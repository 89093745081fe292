package io.rpcnet.internal.codec;

import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFilter;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.data.domain.Limit;
import org.springframework.data.domain.Pageable;

import io.rpcnet.codec.PayloadCodec;
import io.rpcnet.internal.codec.ImmutableSamples.Fluent;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.JsonViews;
import io.rpcnet.internal.contract.ListedErrors;
import io.rpcnet.internal.log.StartupWarnings;
import io.rpcnet.lifecycle.WarningProperties;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Tests for {@link LostContent}.
 */
@ExtendWith(OutputCaptureExtension.class)
class LostContentTests {

	@Test
	void whenConstructorHasAnotherNameThenWarnsOnce(CapturedOutput output) {
		check(Renamed.class, Renamed[].class);
		assertThat(output).containsOnlyOnce("'id'").containsOnlyOnce("'identifier'").contains("@JsonProperty");
	}

	@Test
	void fieldOfACollectionIsNamedWithTheWayOut(CapturedOutput output) {
		check(Page.class);
		assertThat(output).containsOnlyOnce("'total'").contains("$Page", "Use a record");
	}

	@Test
	void classThatJacksonDoesNotKnowIsNamedWithTheWayOut(CapturedOutput output) {
		check(Days.class);
		assertThat(output).containsOnlyOnce("Values of java.util.BitSet").contains("Use an array");
	}

	@Test
	void propertyWithoutGetterIsNamed(CapturedOutput output) {
		check(Fluent.class);
		assertThat(output).containsOnlyOnce("'size'").contains("no getter");
	}

	@ParameterizedTest
	@ValueSource(classes = { Average.class, InheritedAverage.class, MutableAverage.class, MisnamedGetter.class })
	void otherGettersDoNotHideAFieldThatIsNotSent(Class<?> type, CapturedOutput output) {
		check(type);
		assertThat(output).containsOnlyOnce("'count', because there is no getter");
	}

	@Test
	void fieldThatIsSentUnderItsAliasIsNotNamed(CapturedOutput output) {
		check(Aliased.class);
		assertThat(output).doesNotContain("arrive");
	}

	@Test
	void missingGetterBesideAComputedOneIsFatal() {
		assertThat(isFatal(Fluent.class)).isTrue();
		assertThat(isFatal(Average.class)).isTrue();
	}

	@Test
	void valueThatEachObjectMakesAnewIsNamed(CapturedOutput output) {
		check(Generated.class);
		assertThat(output).containsOnlyOnce("'id'").doesNotContain("'kind'");
	}

	@Test
	void whatIsComputedOrArrivesIsNotNamed(CapturedOutput output) {
		check(Computing.class, Usual.class, Object.class, Exception.class, Instant.class, List.class);
		assertThat(output).doesNotContain("arrive");
	}

	@Test
	void valueWithAnExternalTypeNameIsNotNamed(CapturedOutput output) {
		check(Box.class);
		Box box = new Box("orange", new Orange(2));
		assertThat(Format.CBOR.roundTrip(Box.class, box)).isEqualTo(box);
		assertThat(output).doesNotContain("arrive");
	}

	@Test
	void everyPropertyThatIsOnlyWrittenIsNamed(CapturedOutput output) {
		check(OnlyWritten.class, Assigned.class);
		assertThat(output).contains("'id'", "'name'", "'pets'", "'cache'", "'number'").doesNotContain("'text'");
	}

	@Test
	void clientNamesWriteOnlyPropertiesOfArguments(CapturedOutput output) {
		checkContract(false);
		assertThat(output).doesNotContain("write-only");
		checkContract(true);
		assertThat(output).containsOnlyOnce("'password', because it is write-only, so the client of 'Shop.register'")
			.contains("'pin'")
			.doesNotContain("'note'", "'hash'");
	}

	@Test
	void senderNamesATypeWithoutItsFilter(CapturedOutput output) {
		checkContract(true);
		assertThat(output).doesNotContain("@JsonFilter");
		checkContract(false);
		assertThat(output).containsOnlyOnce("'Shop.filtered' will fail").contains("@JsonFilter");
	}

	@Test
	void receiverNamesASubtypeThatItCannotCreate(CapturedOutput output) {
		checkContract(true);
		assertThat(output).doesNotContain("will fail");
		checkContract(false);
		assertThat(output).contains("'Shop.first' will fail if they contain a Limit.Limited");
	}

	@ParameterizedTest
	@CsvSource({ "plain, true", "map, true", "wildcard, true", "nested, true", "typed, false" })
	void valueThatIsDeclaredAsObjectIsReported(String name, boolean reported, CapturedOutput output) {
		List<PayloadCodec> formats = PayloadCodecs.with(List.of());
		Contract.of(Untyped.class)
			.methods()
			.stream()
			.filter((method) -> method.name().equals(name))
			.forEach((method) -> new MethodCodecs(method, formats));
		((DefaultFormat) formats.get(0)).prepare();
		assertThat(output.getAll().contains("declared as Object, as in 'Untyped." + name)).isEqualTo(reported);
	}

	private static void checkContract(boolean client) {
		List<PayloadCodec> formats = PayloadCodecs.with(List.of());
		Contract.of(Shop.class)
			.methods()
			.forEach((method) -> new MethodCodecs(method, formats, ListedErrors.NONE,
					client ? null : new JsonViews(method, Shop.class)));
		((DefaultFormat) formats.get(0)).prepare();
	}

	private static boolean isFatal(Class<?> type) {
		StartupWarnings warnings = new StartupWarnings(new WarningProperties(List.of(), true));
		JacksonPayloadCodec cbor = Format.cbor();
		cbor.value(type);
		warnings.run(cbor.lostContent()::check);
		return catchThrowable(warnings::verify) != null;
	}

	static void check(Class<?>... types) {
		JacksonPayloadCodec cbor = Format.cbor();
		Stream.of(types).forEach(cbor::value);
		cbor.prepare();
	}

	public static final class Renamed {

		private final String id;

		@JsonCreator
		Renamed(String identifier, int count) {
			this.id = identifier + count;
		}

		public String getId() {
			return this.id;
		}

	}

	public static class Page extends ArrayList<String> {

		private static final long serialVersionUID = 1L;

		private int total;

		public int getTotal() {
			return this.total;
		}

		public void setTotal(int total) {
			this.total = total;
		}

	}

	record Assigned(@JsonProperty(access = JsonProperty.Access.READ_ONLY) long number, String text) {
	}

	public static class OnlyWritten {

		@JsonProperty(access = JsonProperty.Access.READ_ONLY)
		private long id;

		private String fullName;

		private transient String cache;

		private final List<String> animals = new ArrayList<>();

		public String getName() {
			return this.fullName;
		}

		public String getCache() {
			return this.cache;
		}

		public List<String> getPets() {
			return new ArrayList<>(this.animals);
		}

	}

	public static class Measured {

		private final double value;

		Measured(double value) {
			this.value = value;
		}

		public double getValue() {
			return this.value;
		}

		public String getValueAsString() {
			return Double.toString(this.value);
		}

	}

	public static class Average extends Measured {

		final long count;

		@JsonCreator
		Average(double value, long count) {
			super(value);
			this.count = count;
		}

	}

	public static class InheritedAverage extends Average {

		@JsonCreator
		InheritedAverage(double value, long count) {
			super(value, count);
		}

	}

	public static class MutableAverage {

		long count;

		public void setCount(long count) {
			this.count = count;
		}

		public boolean isEmpty() {
			return this.count == 0;
		}

	}

	public static class MisnamedGetter {

		private long count;

		public void setCount(long count) {
			this.count = count;
		}

		public long getSize() {
			return this.count;
		}

	}

	public static class Aliased extends MisnamedGetter {

		@Override
		@JsonAlias("size")
		public void setCount(long count) {
			super.setCount(count);
		}

		public boolean isEmpty() {
			return getSize() == 0;
		}

	}

	interface Fruit {

	}

	record Orange(int weight) implements Fruit {
	}

	record Box(String type, @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, include = JsonTypeInfo.As.EXTERNAL_PROPERTY,
			property = "type",
			visible = true) @JsonSubTypes(@JsonSubTypes.Type(value = Orange.class, name = "orange")) Fruit fruit) {
	}

	record Days(BitSet open) {

	}

	public static class Generated {

		private final UUID id = UUID.randomUUID();

		private final String kind = "a";

		public UUID getId() {
			return this.id;
		}

		public String getKind() {
			return this.kind;
		}

	}

	record Computing(int price, int count) {

		@JsonProperty
		int getTotal() {
			return this.price * this.count;
		}

	}

	public static class Usual {

		private Long id;

		private final List<String> tags = new ArrayList<>();

		private String secret;

		public Long getId() {
			return this.id;
		}

		public List<String> getTags() {
			return this.tags;
		}

		public List<String> getSorted() {
			return this.tags.stream().sorted().toList();
		}

		public String getNothing() {
			return null;
		}

		@JsonProperty(access = JsonProperty.Access.READ_ONLY)
		public int getSize() {
			return this.tags.size();
		}

		@JsonProperty(access = JsonProperty.Access.WRITE_ONLY)
		public void setSecret(String secret) {
			this.secret = secret;
		}

		@Override
		public String toString() {
			return this.id + this.secret;
		}

	}

	interface Untyped {

		void plain(Object id);

		Map<String, Object> map();

		Result<?> wildcard();

		void nested(int count, List<Query> queries);

		Result<Map<String, Long>> typed(Result<Void> previous, Pageable request);

	}

	record Result<T>(T data) {
	}

	record Query(Map<String, Object> parameters) {
	}

	interface Shop {

		Signup current();

		Login register(List<Signup> signups, Card card);

		List<Filtered> filtered();

		void first(Limit limit);

	}

	record Signup(String name, @JsonProperty(access = JsonProperty.Access.WRITE_ONLY) String password,
			@JsonIgnore String note) {
	}

	record Login(String name, @JsonProperty(access = JsonProperty.Access.WRITE_ONLY) String hash) {
	}

	@JsonIgnoreProperties(value = "pin", allowSetters = true)
	record Card(String number, String pin) {
	}

	@JsonFilter("fields")
	record Filtered(String name) {
	}

}
