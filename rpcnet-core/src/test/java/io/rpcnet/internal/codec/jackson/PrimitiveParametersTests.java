package io.rpcnet.internal.codec.jackson;

import java.util.List;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonView;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.ObjectReader;

import io.rpcnet.internal.codec.Format;
import io.rpcnet.internal.codec.jackson.support.PrimitiveParameters;
import io.rpcnet.internal.contract.Contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link PrimitiveParameters}.
 */
class PrimitiveParametersTests {

	private static final String RENAMED = "{\"cents\": 1250}";

	private final ObjectMapper mapper = JacksonMappers.json(List.of());

	@ParameterizedTest
	@EnumSource
	void renamedFieldFailsWithBothNamesAndBothFixes(Format format) {
		Format.assertInvalid(format.value(Price.class), format.parse(RENAMED))
			.withMessageContainingAll("Price lacks 'amount' and has the unknown field 'cents'", "@JsonAlias(\"cents\")",
					"@JsonIgnoreProperties(\"cents\")")
			.withMessageNotContaining("1250");
	}

	@ParameterizedTest
	@EnumSource
	void bothFixesWork(Format format) {
		assertThat(format.decode(Aliased.class, RENAMED)).isEqualTo(new Aliased(1250));
		assertThat(format.decode(Tolerant.class, "{\"legacy\": 1}")).isEqualTo(new Tolerant(0));
	}

	@ParameterizedTest
	@EnumSource
	void onlyAValueOfTheSameKindFails(Format format) {
		assertLacks(format, Kinds.class, "{\"x\": 1.5}", "count");
		assertLacks(format, Kinds.class, "{\"x\": true}", "open");
		assertLacks(format, Kinds.class, "{\"x\": \"A\"}", "grade");
		assertLacks(format, Quoted.class, "{\"x\": \"12\"}", "id");
		assertThat(format.decode(Kinds.class, "{\"count\": 0, \"w\": 1, \"x\": \"text\", \"y\": null, \"z\": [true]}"))
			.isEqualTo(new Kinds(0, false, '\0'));
	}

	@ParameterizedTest
	@EnumSource
	void objectIsCheckedWhereverItIs(Format format) {
		assertLacks(format, Tolerant.class, RENAMED, "amount");
		assertLacks(format, Order.class, "{\"price\": " + RENAMED + "}", "amount");
		assertLacks(format, Payment.class, "{\"cents\": 1, \"@type\": \"Cash\"}", "amount");
		assertLacks(format, Tree.class, "{\"cents\": 1, \"children\": [{\"amount\": 1}]}", "amount");
	}

	@ParameterizedTest
	@EnumSource
	void fieldsOfDifferentObjectsAreUnrelated(Format format) {
		assertThat(format.decode(Price[].class, "[{}, {\"amount\": 1, \"added\": 2}]"))
			.isEqualTo(new Price[] { new Price(0), new Price(1) });
		assertThat(format.decode(Tree.class, "{\"children\": [{}], \"amount\": 1, \"added\": 2}"))
			.isEqualTo(new Tree(1, List.of(new Tree(0, null))));
	}

	@ParameterizedTest
	@EnumSource
	void parameterThatASenderMayOmitIsNotMissed(Format format) {
		for (Class<?> type : List.of(Sparse.class, SparseProperty.class, Viewed.class, Ignored.class,
				IgnoredByName.class)) {
			assertThat(format.decode(type, RENAMED)).isInstanceOf(type);
		}
	}

	@Test
	void whenMapperOmitsDefaultValuesThenNoParameterIsMissed() {
		ObjectMapper sparse = this.mapper.rebuild()
			.changeDefaultPropertyInclusion((rule) -> rule.withValueInclusion(Include.NON_DEFAULT))
			.build();
		assertThat(sparse.readValue(RENAMED, Price.class)).isEqualTo(new Price(0));
	}

	@ParameterizedTest
	@EnumSource
	void computedPropertyIsNotUnknown(Format format) {
		assertThat(format.decode(Computing.class, RENAMED)).isEqualTo(new Computing(0));
	}

	@Test
	void strictMapperOfTheGatewayAlsoChecks() {
		assertThatExceptionOfType(RejectedValueException.class)
			.isThrownBy(() -> StrictValues.mapper(this.mapper).readValue(RENAMED, Price.class));
	}

	@Test
	void builtInContractsAreNotChecked() {
		ObjectReader reader = this.mapper.readerFor(Price.class)
			.withAttribute(UnknownFields.CONTRACT, Contract.BUILT_IN + "Admin");
		assertThat(reader.<Price>readValue(RENAMED)).isEqualTo(new Price(0));
	}

	@Test
	void nameFromOutsideIsShortAndOnOneLine() {
		Format.assertInvalid(Format.CBOR.value(Price.class), Format.CBOR.parse("{\"" + "a\\n".repeat(1000) + "\": 1}"))
			.satisfies((ex) -> assertThat(ex.getMessage()).hasSizeLessThan(1000).hasLineCount(1));
	}

	@Test
	void whenUnknownFieldsFailThenAnnotationStillIgnoresThem() {
		ObjectMapper failing = this.mapper.rebuild().enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();
		assertThat(failing.readValue("{\"amount\": 1, \"added\": 2}", Tolerant.class)).isEqualTo(new Tolerant(1));
	}

	private static void assertLacks(Format format, Class<?> type, String json, String parameter) {
		Format.assertInvalid(format.value(type), format.parse(json)).withMessageContaining("lacks '%s'", parameter);
	}

	record Price(long amount) {
	}

	record Aliased(@JsonAlias("cents") long amount) {
	}

	@JsonIgnoreProperties(value = "legacy", ignoreUnknown = true)
	record Tolerant(long amount) {
	}

	record Order(@JsonIgnoreProperties(ignoreUnknown = true) Price price) {
	}

	record Kinds(int count, boolean open, char grade) {
	}

	record Quoted(@JsonFormat(shape = JsonFormat.Shape.STRING) long id) {
	}

	record Tree(int amount, List<Tree> children) {
	}

	sealed interface Payment {

		record Cash(int amount) implements Payment {
		}

	}

	@JsonInclude(Include.NON_DEFAULT)
	record Sparse(long amount) {
	}

	record SparseProperty(@JsonInclude(Include.NON_DEFAULT) long amount) {
	}

	record Viewed(@JsonView(Price.class) String name, long amount) {
	}

	record Ignored(String name, @JsonIgnore long amount) {
	}

	@JsonIgnoreProperties("amount")
	record IgnoredByName(String name, long amount) {
	}

	record Computing(long amount) {

		@JsonProperty
		long getCents() {
			return 100 * this.amount;
		}

	}

}
