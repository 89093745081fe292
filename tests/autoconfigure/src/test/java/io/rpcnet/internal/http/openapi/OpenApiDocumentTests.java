package io.rpcnet.internal.http.openapi;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonValue;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.export.Catalog;
import io.rpcnet.internal.export.CatalogService;
import io.rpcnet.internal.http.catalog.OfferedContract;
import io.rpcnet.internal.schema.ContractSchemas;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link OpenApiDocument}, with catalogs as a director receives them.
 */
class OpenApiDocumentTests {

	private static final String ORDER = """
			{"title":"Order","type":"object","properties":{"line":{"$ref":"#/$defs/Line"}},"$defs":{"Line":
			{"title":"Line","type":"object","properties":{"amount":{"type":"%s"}}}}}""";

	private static final String RESULT = "/post/responses/200/content/application~1json/schema";

	@Test
	void typeHasOneNameWhetherOrNotTheCatalogInlinesIt() {
		JsonNode document = document(
				contract("a.Shop", 1, returning("find", ORDER.formatted("string")), returning("lines", """
						{"type":"array","items":{"$ref":"#/$defs/Line_2"},"$defs":{"Line_2":
						{"title":"Line","type":"object","properties":{"amount":{"type":"string"}}}}}""")));
		assertThat(schemas(document).propertyNames()).containsExactly("Problem", "AShopFindArguments", "AShopOrder",
				"AShopLine", "AShopLinesArguments");
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void typesOfTheSameNameStayApartIfTheTypesInThemDiffer(CapturedOutput output) {
		JsonNode schemas = schemas(document(contract("Shop", 1, returning("a", ORDER.formatted("string")),
				returning("b", ORDER.formatted("number")))));
		assertThat(schemas.at("/ShopOrder/properties/line/$ref").asString()).endsWith("/ShopLine");
		assertThat(schemas.at("/ShopOrder2/properties/line/$ref").asString()).endsWith("/ShopLine2");
		assertThat(schemas.at("/ShopLine2/properties/amount/type").asString()).isEqualTo("number");
		assertThat(output).contains("Rename one class or method for each of [ShopLine, ShopOrder]");
	}

	@Test
	void addedMethodThatUsesAClassDifferentlyRenamesNothing() {
		Catalog.MethodEntry direct = returning("find", """
				{"title":"Card","type":"object","properties":{"id":{"type":["string","null"]}},"required":["id"]}""");
		Catalog.MethodEntry added = returning("add", """
				{"title":"Payment","oneOf":[{"$ref":"#/$defs/Card"}],"$defs":{"Card":{"type":"object","properties":
				{"@type":{"const":"Card"},"id":{"type":"string","maxLength":3}},"required":["@type","id"]}}}""");
		JsonNode document = document(contract("Shop", 1, direct, added));
		assertThat(document.at("/paths/~1Shop~1v1~1find" + RESULT + "/$ref").asString()).endsWith("/ShopCard");
		assertThat(schemas(document).propertyNames()).doesNotContain("ShopCard2");
		assertThat(schemas(document).get("ShopCard")).isEqualTo(json("""
				{"type":"object","properties":{"@type":{"type":"string","default":"Card","enum":["Card"]},
				"id":{"type":["string","null"]}},"required":["id"]}"""));
	}

	@Test
	void methodDoesNotTakeTheNameOfAType() {
		assertThat(
				schemas(document(contract("Shop", 1, returning("order", ORDER.formatted("string"))))).propertyNames())
			.contains("ShopOrder");
	}

	@Test
	void namesDoNotDependOnOtherContractsOrVersions() {
		OfferedContract second = contract("Shop", 2, returning("find", ORDER.formatted("number")));
		JsonNode all = document(contract("Bank", 1, returning("find", ORDER.formatted("boolean"))),
				contract("Shop", 1, returning("find", ORDER.formatted("string"))), second);
		assertThat(schemas(all).properties()).containsAll(schemas(document(second)).properties());
		assertThat(all.findValuesAsString("operationId")).containsExactly("Bank_find", "Shop_find", "ShopV2_find");
		assertThat(all.get("tags").findValuesAsString("name")).containsExactly("Bank", "Shop", "Shop.v2");
	}

	@Test
	void operationIdsDifferInMoreThanCaseAndPunctuation() {
		JsonNode document = document(contract("Shop", 1, returning("findAll", "{}"), returning("find_all", "{}"),
				returning("findall", "{}")));
		JsonNode earlier = document(contract("Shop", 1, returning("find_all", "{}"), returning("findall", "{}")));
		assertThat(document.findValuesAsString("operationId")).containsAll(earlier.findValuesAsString("operationId"))
			.map((id) -> id.replace("_", "").toLowerCase(Locale.ROOT))
			.doesNotHaveDuplicates();
		assertThat(schemas(document).propertyNames()).containsAll(schemas(earlier).propertyNames());
	}

	@Test
	void classesOfOneNameKeepTheirSuffixesWhenMethodsAndTypesAreAdded() {
		JsonNode earlier = document(Orders.class);
		JsonNode later = document(MoreOrders.class);
		assertThat(schemas(earlier).propertyNames()).contains("ShopOrder2").doesNotContain("ShopOrder");
		assertThat(schemas(later).properties()).containsAll(schemas(earlier).properties());
		assertThat(later.get("paths").properties()).containsAll(earlier.get("paths").properties());
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void reducedVariantsOfAClassGetSuffixesAndRenameNothing(CapturedOutput output) {
		JsonNode plain = schemas(document(Users.class));
		JsonNode earlier = schemas(document(Teams.class));
		JsonNode later = schemas(document(MoreTeams.class));
		assertThat(earlier.properties()).containsAll(plain.properties());
		assertThat(later.properties()).containsAll(earlier.properties());
		assertThat(later.propertyNames()).filteredOn((name) -> name.startsWith("ShopUser_")).hasSize(2);
		assertThat(later.at("/ShopClub/properties/members/items")).isEqualTo(later.at("/ShopTeam/properties/lead"));
		assertThat(output).doesNotContain("Rename one class");
	}

	@Test
	void variantHasThePlainNameIfItIsTheOnlyUseOfItsClass() {
		assertThat(schemas(document(OnlyTeams.class)).at("/ShopUser/properties").propertyNames())
			.containsExactly("name");
	}

	@Test
	void wrapperMayBeNullInResponsesIfItsValueMay() {
		JsonNode document = document(Notes.class);
		assertThat(document.at("/paths/~1Shop~1v1~1note" + RESULT + "/type")).hasToString("[\"string\",\"null\"]");
		assertThat(schemas(document).at("/ShopSheet/properties")).isEqualTo(json("""
				{"note":{"type":["string","null"]},"id":{"type":"string"}}"""));
		assertThat(schemas(document).at("/ShopSheetInput/properties/note/type").asString()).isEqualTo("string");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			{"type":"integer","minimum":1} | true
			{"type":"number","exclusiveMinimum":0} | true
			{"type":"integer","maximum":-1} | true
			{"type":"integer","exclusiveMaximum":0} | true
			{"type":"boolean","x-constraints":["AssertTrue"]} | true
			{"type":"integer"} | false
			{"type":"integer","minimum":0,"maximum":0} | false
			{"type":"integer","minimum":1,"x-optional":true} | false
			{"type":["integer","null"],"minimum":1} | false
			""")
	void primitiveIsRequiredIfItsDefaultIsInvalid(String property, boolean required) {
		JsonNode line = json("{\"title\":\"Line\",\"properties\":{\"count\":%s}}".formatted(property));
		JsonNode schemas = schemas(document(contract("Shop", 1,
				new Catalog.MethodEntry("add", "request-response", null, line, null, List.of("line"), null, null))));
		assertThat(schemas.get("ShopLineInput").has("required")).isEqualTo(required);
	}

	@Test
	void requestsHaveSeparateClassesWithoutComputedPropertiesButShareEnums() {
		JsonNode order = json("""
				{"title":"Order","type":"object","properties":{"total":{"type":"number","readOnly":true},
				"state":{"$ref":"#/$defs/State"}},"$defs":{"State":{"type":"string","enum":["NEW"]}}}""");
		JsonNode schemas = schemas(document(contract("Shop", 1, new Catalog.MethodEntry("save", "request-response",
				null, order, order, List.of("order"), null, null))));
		assertThat(schemas.propertyNames()).containsExactlyInAnyOrder("Problem", "ShopSaveArguments", "ShopOrderInput",
				"ShopOrder", "ShopState");
		assertThat(schemas.at("/ShopOrderInput/properties").propertyNames()).containsExactly("state");
		assertThat(schemas.at("/ShopOrder/properties").propertyNames()).containsExactly("total", "state");
	}

	@Test
	void discriminatorMapsEachSubtypeOnce() {
		JsonNode schemas = schemas(document(contract("Shop", 1, returning("pay", """
				{"title":"Payment","oneOf":[{"$ref":"#/$defs/Card"}],"discriminator":{"propertyName":"type","mapping":
				{"card":"#/$defs/Card","alias":"#/$defs/Card","far":"https://example.org/far.json"}},
				"$defs":{"Card":{"type":"object","properties":{"type":{"type":"string","const":"card"}}}}}"""))));
		assertThat(schemas.at("/ShopPayment/discriminator")).isEqualTo(json("""
				{"propertyName":"type","mapping":{"card":"#/components/schemas/ShopCard"}}"""));
	}

	@Test
	void onlyArgumentIsRequiredIfItIsASealedTypeThatIsNotNullable() {
		JsonNode payment = json("""
				{"oneOf":[{"$ref":"#/$defs/Card"}],"$defs":{"Card":{"type":"object","properties":{}}}}""");
		JsonNode schemas = schemas(document(contract("Shop", 1,
				new Catalog.MethodEntry("pay", "request-response", null, payment, null, List.of("by"), null, null))));
		assertThat(schemas.at("/ShopPayArguments/required")).hasToString("[\"by\"]");
	}

	@Test
	void typesFromWorkersOfEarlierVersionsAreNamedAfterTheirPlace() {
		JsonNode schemas = schemas(document(contract("Shop", 1, returning("find", """
				{"type":"object","properties":{"state":{"anyOf":[{"type":"string","enum":["NEW"]},{"type":"null"}]},
				"payment":{"oneOf":[{"$ref":"#/$defs/Card"}]}},
				"$defs":{"Card":{"type":"object","properties":{"type":{"const":"card"}}}}}"""))));
		assertThat(schemas.propertyNames()).contains("ShopFindResult", "ShopFindResultState", "ShopFindResultPayment",
				"ShopCard");
		assertThat(schemas.at("/ShopFindResult/properties/state/anyOf/1/type").asString()).isEqualTo("null");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					{"type":"integer"} | {"type":"number","multipleOf":1}
					{"type":"string","format":"uri"} | {"type":"string","format":"iri-reference"}
					{"type":"string","pattern":"(?i)tea"} | {"type":"string","x-constraints":["Pattern(regexp=(?i)tea)"]}
					{"type":"integer","format":"int8","minimum":1} | {"type":"integer","format":"int32","minimum":1,"maximum":127}
					{"type":"string","format":"date-time-zoned","title":"ZonedDateTime"} | {"type":"string"}
					{"type":"string","contentEncoding":"binary"} | {"type":"string","format":"byte","contentEncoding":"base64"}
					{"type":"array","uniqueItems":true,"maxItems":3} | {"type":"array","maxItems":3,"items":{}}
					{"type":"string","maxLength":"long","description":"<img>","$id":"urn:other"} | {"type":"string"}
					""")
	void keywordsAreTranslatedForGenerators(String inCatalog, String expected) {
		assertThat(result(inCatalog)).hasToString(expected);
	}

	@ParameterizedTest
	@ValueSource(strings = { "{\"$ref\":\"https://example.org/order.json\"}", "{\"$ref\":\"#/$defs/Missing\"}",
			"{\"$ref\":\"#/$defs/A\",\"$defs\":{\"A\":{\"$ref\":\"#/$defs/A\"}}}", "{\"$ref\":[]}", "{\"anyOf\":7}",
			"{\"type\":{}}", "{\"allOf\":[{\"$ref\":\"file:order.json\"}]}", "[]", "null" })
	void schemaThatIsNotUnderstoodAcceptsAnything(String inCatalog) {
		assertThat(result(inCatalog)).isEqualTo(json("{}"));
	}

	@Test
	void deeplyNestedListsAreCutOff() {
		assertThat(result("{\"type\":\"array\",\"items\":".repeat(400) + "{}" + "}".repeat(400)).toString())
			.endsWith("{}" + "}".repeat(32))
			.doesNotEndWith("}".repeat(34));
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void whenContractHasTooManyTypesThenOnlyItIsOmitted(CapturedOutput output) {
		String chain = IntStream.range(0, 10_000)
			.mapToObj((i) -> "\"T" + i + "\":{\"properties\":{\"next\":{\"$ref\":\"#/$defs/T" + (i + 1) + "\"}}}")
			.collect(Collectors.joining(",", "{\"$ref\":\"#/$defs/T0\",\"$defs\":{", "}}"));
		JsonNode document = document(contract("Huge", 1, returning("find", chain)),
				contract("Shop", 1, returning("find", "{}")));
		assertThat(document.get("paths").propertyNames()).containsExactly("/Shop/v1/find");
		assertThat(document.at("/tags/0/description").asString()).contains("cannot be described");
		assertThat(output).contains("omits the methods of 'Huge'", "more than 10000 types");
	}

	@Test
	void nameOfAMethodCannotBecomeAPathTemplate() {
		assertThat(document(contract("Shop", 1, returning("{a}/b", "{}"))).get("paths").propertyNames())
			.containsExactly("/Shop/v1/%7Ba%7D%2Fb");
	}

	@Test
	void tokenIsOptionalOnlyForAnonymousContracts() {
		JsonNode document = document(contract("Open", 1, returning("a", "{}")),
				contract("Shop", 1, returning("a", "{}")));
		assertThat(document.get("security")).hasToString("[{\"bearer\":[]}]");
		assertThat(document.at("/paths/~1Open~1v1~1a/post/security")).hasToString("[{},{\"bearer\":[]}]");
		assertThat(document.at("/paths/~1Shop~1v1~1a/post").has("security")).isFalse();
	}

	private static JsonNode result(String schema) {
		return document(contract("Shop", 1, returning("find", schema))).at("/paths/~1Shop~1v1~1find" + RESULT);
	}

	private static JsonNode schemas(JsonNode document) {
		return document.at("/components/schemas");
	}

	private static JsonNode document(OfferedContract... contracts) {
		return OpenApiDocument.of("test", "/rpc", List.of(contracts), "Open"::equals);
	}

	private static JsonNode document(Class<?> type) {
		Contract contract = Contract.of(type);
		ContractSchemas schemas = new ContractSchemas(PayloadCodecs.jsonMapper(), new StaticListableBeanFactory());
		return document(contract("Shop", 1,
				CatalogService.entry(contract, schemas.describe(contract, type))
					.methods()
					.toArray(Catalog.MethodEntry[]::new)));
	}

	private static OfferedContract contract(String name, int version, Catalog.MethodEntry... methods) {
		return OfferedContract.of(new Catalog.ContractEntry(name, version, List.of(methods)), JsonMapper.shared());
	}

	private static Catalog.MethodEntry returning(String name, String schema) {
		return new Catalog.MethodEntry(name, "request-response", null, null, json(schema), null, null, null);
	}

	private static JsonNode json(String text) {
		return JsonMapper.shared().readTree(text);
	}

	record User(String name, String mail) {
	}

	record Team(@JsonIgnoreProperties("mail") User lead) {
	}

	record Club(@JsonIgnoreProperties("mail") List<User> members, @JsonIgnoreProperties("name") Optional<User> host) {
	}

	interface Users {

		User user();

	}

	interface OnlyTeams {

		Team team();

	}

	interface Teams extends Users, OnlyTeams {

	}

	interface MoreTeams extends Teams {

		Club club();

	}

	interface Orders {

		Order bought();

		Notes.Order noted();

		Order2 second();

		record Order(int number) {
		}

		record Order2(long number) {
		}

	}

	interface MoreOrders extends Orders {

		Order added();

		Notes.Order archived();

		record Order(boolean paid) {
		}

	}

	@NullMarked
	interface Notes {

		Note note();

		Sheet save(Sheet sheet);

		record Order(String text) {
		}

		@NullMarked
		record Note(@JsonValue @Nullable String text) {
		}

		@NullMarked
		record Id(@JsonValue String text) {
		}

		@NullMarked
		record Sheet(Note note, Id id) {
		}

	}

}
