package io.rpcnet.internal.check.payload;

import java.io.Serializable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFilter;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.rpcnet.internal.check.Finding.Severity;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LostContent}.
 */
class LostContentTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
			Renamed          | ERROR   | 'id', because the constructor parameter is named 'identifier'
			Page             | ERROR   | 'total', because only the elements
			Days             | ERROR   | java.util.BitSet arrive empty
			Average          | ERROR   | 'count', because there is no getter
			InheritedAverage | ERROR   | 'count', because there is no getter
			MutableAverage   | ERROR   | 'count', because there is no getter
			MisnamedGetter   | ERROR   | 'count', because there is no getter
			Account          | ERROR   | without 'pageSize', because there is no getter
			Generated        | ERROR   | without 'id', because
			Issued           | ERROR   | without 'number', because
			Assigned         | ERROR   | without 'number', because
			SameLabel        | ERROR   | arrive as null or as another constant
			Numbered         | WARNING | such as A, are not read back
			WithOrdinal      | WARNING | written as an ordinal
			""")
	void lossIsReportedOnce(String name, Severity severity, String message) throws ClassNotFoundException {
		Class<?> type = Class.forName(getClass().getName() + "$" + name);
		assertThat(CheckedFormats.findings(type, type.arrayType())).singleElement().satisfies((finding) -> {
			assertThat(finding.message()).contains(message);
			assertThat(finding.severity()).isEqualTo(severity);
		});
	}

	@ParameterizedTest
	@ValueSource(classes = { Computing.class, Aliased.class, Box.class, Exception.class, Instant.class, Named.class,
			Object.class, Serializable.class, Number.class })
	void whatIsComputedOrArrivesIsNoFinding(Class<?> type) {
		assertThat(CheckedFormats.findings(type)).isEmpty();
	}

	@Test
	void computedCollectionsAreNoFinding() {
		assertThat(CheckedFormats.text(CheckedFormats.findings(Usual.class))).doesNotContain("'tags'", "'sorted'",
				"'nothing'", "'size'", "'id'");
	}

	@Test
	void everyPropertyThatIsOnlyWrittenIsNamed() {
		assertThat(CheckedFormats.text(CheckedFormats.findings(OnlyWritten.class))).contains("'id'", "'name'", "'pets'",
				"'cache'");
	}

	@ParameterizedTest
	@CsvSource({ "assign, true, WARNING", "assign, false, WARNING", "assigned, false, WARNING", "assigned, true, ERROR",
			"average, true, ERROR", "average, false, WARNING" })
	void lossIsAnErrorOnlyForTheSideThatCausesIt(String method, boolean client, String severity) {
		assertThat(new CheckedFormats().check(Shop.class, method, client)).startsWith(severity).hasLineCount(1);
	}

	@Test
	void writeOnlyPropertyOfAnArgumentIsAnErrorForTheClient() {
		assertThat(new CheckedFormats().check(Shop.class, "register", false)).isEmpty();
		assertThat(new CheckedFormats().check(Shop.class, "register", true))
			.containsOnlyOnce("'password', because it is write-only, so the client of 'Shop.register'")
			.contains("'pin'")
			.doesNotContain("WARNING", "'note'", "'hash'");
	}

	@ParameterizedTest
	@CsvSource({ "filtered, @JsonFilter", "first, will fail if they contain a LostContentTests.Limited" })
	void failureIsAWarningOnItsSide(String method, String message) {
		assertThat(new CheckedFormats().check(Shop.class, method, true)).isEmpty();
		assertThat(new CheckedFormats().check(Shop.class, method, false)).startsWith("WARNING").contains(message);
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

	public static class Issued {

		private final String number = create();

		private static String create() {
			return "A" + UUID.randomUUID();
		}

		public String getNumber() {
			return this.number;
		}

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

	interface Shop {

		void assign(Assigned value);

		Assigned assigned();

		void average(MutableAverage value);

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

	sealed interface Limit {

	}

	static final class Limited implements Limit {

		private Limited(int first, int second) {
		}

	}

	interface Named {

		String getName();

	}

	record WithOrdinal(@JsonFormat(shape = JsonFormat.Shape.NUMBER) TimeUnit value) {
	}

	@JsonFormat(shape = JsonFormat.Shape.NUMBER)
	enum Numbered {

		A

	}

	enum SameLabel {

		A, B;

		@Override
		public String toString() {
			return "Same";
		}

	}

	public static class Account {

		private int pageSize;

		@JsonProperty("size")
		public void setPageSize(int pageSize) {
			this.pageSize = pageSize;
		}

		@Override
		public String toString() {
			return "Account with pages of " + this.pageSize;
		}

	}

	@JsonFilter("fields")
	record Filtered(String name) {
	}

}
