package io.rpcnet.test;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Month;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIdentityInfo;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.annotation.ObjectIdGenerators;
import jakarta.validation.Valid;
import jakarta.validation.constraints.AssertTrue;
import jakarta.validation.constraints.Digits;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Past;
import jakarta.validation.constraints.PastOrPresent;
import jakarta.validation.constraints.Size;
import jakarta.validation.groups.ConvertGroup;
import org.jspecify.annotations.NullUnmarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.validation.annotation.Validated;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ContractComparison} with changes to Jackson and validation
 * annotations. Each method of the contracts has one change.
 */
class AnnotationChangesTests {

	private static final ContractComparison.Result result = Descriptions.compare(Before.class, Now.class);

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
			omitted | 'Tags.tags' is now omitted if it is empty
			asserted | 'Range' has the new constraint @AssertTrue on ordered
			wrapped | has the new constraint @Size(max=2) on value
			unwrapped | has the new constraint @NotNull on city on address
			converted | 'Grouped.name' may no longer be null
			items | each item of 'Items.items' may no longer be null
			zoned | changed from Instant as 'yyyy-MM-dd HH:mm' in UTC to Instant as 'yyyy-MM-dd HH:mm' in Europe/Berlin
			swapped | the value '1' of the argument 'code' of 'swapped' now means B instead of A
			reordered | changed from an array of x, y to an array of y, x
			identified | changed from Part to an object or its id
			open | 'Open' no longer has properties with any name
			renamed | 'Bill.cents' was replaced by 'amount', so calls to 'renamed' fail
			stored | 'Flag.empty' was replaced by 'urgent', so calls to 'stored' fail
			""")
	void changeBreaksCallers(String method, String change) {
		assertThat(about(method, result.breaking())).first().asString().contains(change);
	}

	@ParameterizedTest
	@ValueSource(strings = { "unchanged", "relaxed", "defaulted", "tree", "subtype", "counted" })
	void changeIsHarmless(String method) {
		assertThat(about(method, result.breaking())).isEmpty();
	}

	private static List<String> about(String method, List<String> sentences) {
		return sentences.stream().filter((sentence) -> sentence.contains("'" + method + "'")).toList();
	}

	record Id(@JsonValue long value) {

		@JsonCreator
		Id {
		}

	}

	interface Strict {

	}

	record Grouped(@NotNull(groups = Strict.class) @Nullable String name) {
	}

	@Validated
	@NullUnmarked
	interface Before {

		Tags omitted();

		void asserted(@Valid Range range);

		void wrapped(@Valid Name name);

		void unwrapped(@Valid Person person);

		void converted(@Valid Grouped value);

		void items(Items items);

		Time zoned();

		void swapped(Code code);

		Point reordered();

		Part identified();

		void open(Open open);

		Bill renamed();

		void stored(Flag flag);

		void counted(Count count);

		List<Id> unchanged(Id id, Month month);

		void relaxed(@Digits(integer = 5, fraction = 2) BigDecimal price, @Past LocalDate day);

		void defaulted(@Valid Order order);

		ObjectNode tree(ObjectNode tree);

		Event subtype();

		record Tags(List<String> tags) {
		}

		record Range(int from, int to) {
		}

		record Name(@JsonValue String value) {
		}

		record Address(String city) {
		}

		record Person(@Valid @JsonUnwrapped Address address) {
		}

		record Items(List<String> items) {
		}

		record Time(@JsonFormat(pattern = "yyyy-MM-dd HH:mm", timezone = "UTC") Instant at) {
		}

		enum Code {

			A, B;

			@JsonValue
			int code() {
				return ordinal() + 1;
			}

		}

		@JsonFormat(shape = JsonFormat.Shape.ARRAY)
		record Point(int x, int y) {
		}

		class Part {

			public Part next;

		}

		@JsonInclude(JsonInclude.Include.NON_EMPTY)
		record Count(int pieces) {
		}

		record Bill(int cents) {
		}

		record Flag(String name) {

			@JsonProperty
			boolean isEmpty() {
				return this.name.isEmpty();
			}

		}

		class Open {

			@JsonAnySetter
			public final Map<String, Object> others = new HashMap<>();

		}

		record Order(LocalDate day) {
		}

		@JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, defaultImpl = Event.Unknown.class)
		sealed interface Event {

			record Unknown() implements Event {
			}

		}

	}

	@Validated
	@NullUnmarked
	interface Now {

		Tags omitted();

		void asserted(@Valid Range range);

		void wrapped(@Valid Name name);

		void unwrapped(@Valid Person person);

		void converted(@Valid @ConvertGroup(to = Strict.class) Grouped value);

		void items(Items items);

		Time zoned();

		void swapped(Code code);

		Point reordered();

		Part identified();

		void open(Open open);

		Bill renamed();

		void stored(Flag flag);

		void counted(Count count);

		List<Id> unchanged(Id id, Month month);

		void relaxed(@Digits(integer = 8, fraction = 2) BigDecimal price, @PastOrPresent LocalDate day);

		void defaulted(@Valid Order order);

		Map<String, Object> tree(Map<String, Object> tree);

		Event subtype();

		@JsonInclude(JsonInclude.Include.NON_EMPTY)
		record Tags(List<String> tags) {
		}

		record Range(int from, int to) {

			@JsonIgnore
			@AssertTrue
			boolean isOrdered() {
				return this.from <= this.to;
			}

		}

		record Name(@JsonValue @Size(max = 2) String value) {
		}

		record Address(@NotNull String city) {
		}

		record Person(@Valid @JsonUnwrapped Address address) {
		}

		record Items(@JsonSetter(contentNulls = Nulls.FAIL) List<String> items) {
		}

		record Time(@JsonFormat(pattern = "yyyy-MM-dd HH:mm", timezone = "Europe/Berlin") Instant at) {
		}

		enum Code {

			B, A;

			@JsonValue
			int code() {
				return ordinal() + 1;
			}

		}

		@JsonFormat(shape = JsonFormat.Shape.ARRAY)
		record Point(int y, int x) {
		}

		@JsonIdentityInfo(generator = ObjectIdGenerators.IntSequenceGenerator.class)
		class Part {

			public Part next;

		}

		@JsonInclude(JsonInclude.Include.NON_EMPTY)
		record Count(@JsonProperty(required = true) int pieces) {
		}

		record Bill(long amount) {
		}

		record Flag(String name, boolean urgent) {
		}

		class Open {

			public String name;

		}

		record Order(@JsonFormat(pattern = "yyyy-MM-dd") LocalDate day, @NotNull List<String> tags) {

			public Order {
				tags = (tags != null) ? tags : List.of();
			}

		}

		@JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, defaultImpl = Event.Unknown.class)
		sealed interface Event {

			record Unknown() implements Event {
			}

			record Sold() implements Event {
			}

		}

	}

}
