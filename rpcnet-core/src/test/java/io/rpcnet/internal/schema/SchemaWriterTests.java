package io.rpcnet.internal.schema;

import java.io.Serializable;
import java.lang.reflect.Type;
import java.net.URI;
import java.net.URL;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Calendar;
import java.util.Currency;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TimeZone;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.NullUnmarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.Nullness;
import org.springframework.core.ParameterizedTypeReference;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.deser.jdk.StringDeserializer;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.ser.std.ToStringSerializer;

import io.rpcnet.internal.codec.PayloadCodecs;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link SchemaWriter}, with an independent validator.
 */
class SchemaWriterTests {

	private static final ObjectMapper mapper = PayloadCodecs.jsonMapper();

	@Test
	void whatTheMapperWritesFits() {
		assertFits(values(), Values.class);
		assertFits(new Bean(), Bean.class);
		assertFits(List.of(new Page<>(List.of(new Point(1, 2)), 1)),
				new ParameterizedTypeReference<List<Page<Point>>>() {
				}.getType());
	}

	@Test
	void nullsThatTheMapperWritesFit() {
		Values nothing = mapper.readValue("{}", Values.class);
		assertFits(nothing, Values.class);
	}

	@Test
	void whatTheMapperWouldNotWriteDoesNotFit() {
		assertThat(errors("{\"year\": \"2026\"}", Values.class)).isNotEmpty();
		assertThat(errors("{\"colour\": \"BLUE\"}", Values.class)).isNotEmpty();
		assertThat(errors("{\"points\": [{\"x\": \"1\"}]}", Values.class)).isNotEmpty();
		assertThat(errors("{\"number\": null}", Values.class)).isNotEmpty();
		assertThat(errors("[]", Values.class)).isNotEmpty();
	}

	@Test
	void unknownAndMissingPropertiesFit() {
		assertThat(errors("{\"tomorrow\": 1}", Values.class)).isEmpty();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"',
			textBlock = """
					number | {'type': 'integer', 'format': 'int32'}
					boxed | {'type': ['integer', 'null'], 'format': 'int32'}
					real | {'type': 'number', 'format': 'double'}
					optional | {'type': ['string', 'null'], 'x-optional': true}
					optionalInt | {'type': ['integer', 'null'], 'format': 'int32', 'x-optional': true}
					localDateTime | {'type': ['string', 'null'], 'title': 'LocalDateTime', 'format': 'date-time-local', 'examples': ['2026-01-31T09:30:00']}
					bytes | {'type': ['string', 'null'], 'contentEncoding': 'base64'}
					longs | {'type': ['array', 'null'], 'items': {'type': 'integer', 'format': 'int64'}}
					map | {'type': ['object', 'null'], 'additionalProperties': {'type': ['integer', 'null'], 'format': 'int32'}}
					colour | {'anyOf': [{'$ref': '#/$defs/Colour'}, {'type': 'null'}]}
					wrapped | {'type': ['string', 'null']}
					anything | {}
					""")
	void valuesAreDescribed(String property, String schema) {
		assertThat(request(Values.class).get("properties").get(property)).isEqualTo(json(schema));
	}

	@ParameterizedTest
	@ValueSource(classes = { Instant.class, OffsetDateTime.class, ZonedDateTime.class, LocalDateTime.class,
			LocalDate.class, LocalTime.class, OffsetTime.class, Duration.class, Period.class, YearMonth.class,
			MonthDay.class, ZoneId.class, ZoneOffset.class, Date.class, Calendar.class, java.sql.Date.class,
			java.sql.Time.class, java.sql.Timestamp.class, UUID.class, char.class, URI.class, URL.class, Currency.class,
			Locale.class, TimeZone.class })
	void exampleOfAFormatIsAccepted(Class<?> type) {
		assertThat(mapper.treeToValue(request(type).get("examples").get(0), type)).isNotNull();
	}

	@Test
	void timePatternReplacesTheFormat() {
		@NullMarked
		record Delivery(@JsonFormat(pattern = "dd.MM.yyyy") List<LocalDate> days) {
		}
		assertThat(request(Delivery.class).at("/properties/days/items")).isEqualTo(json(
				"{'type': 'string', 'title': 'LocalDate', 'x-time-pattern': 'dd.MM.yyyy', 'examples': ['31.01.2026']}"));
	}

	@Test
	void mapKeysAreDescribed() {
		record Stock(Map<Long, String> byId, Map<Colour, String> byColour, Map<String, String> byName) {
		}
		JsonNode properties = request(Stock.class).get("properties");
		assertThat(properties.at("/byId/propertyNames/format").asString()).isEqualTo("int64");
		assertThat(properties.at("/byColour/propertyNames")).isEqualTo(json("{'$ref': '#/$defs/Colour'}"));
		assertThat(properties.get("byName").has("propertyNames")).isFalse();
		assertFits(new Stock(Map.of(-1L, "a"), Map.of(Colour.LIME, "b"), Map.of("c", "d")), Stock.class);
		assertThat(errors("{\"byId\": {\"tea\": \"a\"}}", Stock.class)).isNotEmpty();
	}

	@Test
	void enumHasTheValuesThatAreWritten() {
		assertThat(request(Values.class).at("/$defs/Colour")).isEqualTo(json(
				"{'title': 'Colour', 'type': 'string', 'enum': ['red', 'green'], 'x-enum-varnames': ['RED', 'LIME']}"));
		assertThat(request(Level.class).get("enum")).isEqualTo(json("[10, 20]"));
		assertFits(Level.HIGH, Level.class);
	}

	@Test
	void enumWithACreatorAcceptsAnyString() {
		assertThat(request(Lenient.class).get("examples")).isEqualTo(json("['YES']"));
		assertThat(errors("\"yes\"", Lenient.class)).isEmpty();
		assertThat(response(Lenient.class).get("enum")).isEqualTo(json("['YES']"));
	}

	@Test
	void lenientFormatsAreStated() {
		@NullMarked
		@JsonFormat(with = JsonFormat.Feature.ACCEPT_CASE_INSENSITIVE_PROPERTIES)
		record Search(@JsonFormat(with = JsonFormat.Feature.ACCEPT_SINGLE_VALUE_AS_ARRAY) List<String> tags) {
		}
		assertThat(request(Search.class).path("x-case-insensitive").asBoolean()).isTrue();
		assertThat(request(Search.class).at("/properties/tags/x-single-value").asBoolean()).isTrue();
		assertFits(Month.MAY, Month.class);
	}

	@Test
	void requestHasWhatTheDeserializerAccepts() {
		assertThat(request(Account.class).get("properties")).isEqualTo(
				json("""
						{'name': {'type': 'string', 'x-aliases': ['login']}, 'id': {'type': 'integer', 'format': 'int64', 'x-quoted': true},
						'custom': {}, 'note': {'type': ['string', 'null'], 'x-optional': true},
						'admin': {'type': 'boolean', 'readOnly': true}, 'password': {'type': 'string', 'writeOnly': true}}"""));
		assertThat(request(Account.class).get("required")).isEqualTo(json("['name']"));
	}

	@Test
	void responseHasWhatTheSerializerWrites() {
		assertThat(response(Account.class).get("properties")).isEqualTo(
				json("""
						{'name': {'type': 'string'}, 'id': {'type': 'string', 'title': 'long'}, 'custom': {'type': 'string'},
						'note': {'type': ['string', 'null'], 'x-optional': true}, 'admin': {'type': 'boolean', 'readOnly': true}}"""));
		assertThat(response(Account.class).get("required")).isEqualTo(json("['name', 'id', 'custom', 'admin']"));
	}

	@Test
	void unwrappedPropertiesAreAccepted() {
		assertThat(request(Values.class).at("/properties/ux"))
			.isEqualTo(json("{'type': 'integer', 'format': 'int32'}"));
		assertThat(request(Values.class).get("properties").has("unwrapped")).isFalse();
	}

	@Test
	void typeThatContainsItselfIsADefinition() {
		assertThat(request(Tree.class)).isEqualTo(json("""
				{'$schema': 'https://json-schema.org/draft/2020-12/schema', '$ref': '#/$defs/Tree', '$defs': {'Tree':
				{'title': 'Tree', 'type': 'object', 'properties': {'name': {'type': ['string', 'null']}, 'children':
				{'type': ['array', 'null'], 'items': {'anyOf': [{'$ref': '#/$defs/Tree'}, {'type': 'null'}]}}}}}}"""));
		assertFits(new Tree("a", List.of(new Tree("b", null))), Tree.class);
	}

	@Test
	void definitionsHaveSimpleNamesOfTheirOwn() {
		JsonNode schema = request(Namesakes.class);
		assertThat(schema.get("$defs").propertyNames()).containsExactlyInAnyOrder("Point", "Point_2", "Page_Point");
		assertThat(schema.at("/$defs/Page_Point/title").asString()).isEqualTo("Page<Point>");
		assertThat(schema.toString()).doesNotContain("io.rpcnet", "java.");
	}

	@Test
	void subtypesAreToldApartByTheirNames() {
		JsonNode schema = request(Shape.class);
		assertThat(schema.get("oneOf")).isEqualTo(json("[{'$ref': '#/$defs/Circle'}, {'$ref': '#/$defs/Square'}]"));
		assertThat(schema.at("/$defs/Circle")).isEqualTo(json("""
				{'title': 'Circle', 'type': 'object', 'properties': {'@type': {'type': 'string', 'const': 'Circle'},
				'radius': {'type': 'number', 'format': 'double'}}, 'required': ['@type']}"""));
		assertThat(schema.get("discriminator")).isEqualTo(
				json("{'propertyName': '@type', 'mapping': {'Circle': '#/$defs/Circle', 'Square': '#/$defs/Square'}}"));
		assertFits(new Circle(1), Shape.class);
		assertFits(new Drawing(new Square(1), List.of(new Circle(2)), Optional.of(new Square(3))), Drawing.class);
		assertThat(errors("{\"radius\": 1.0}", Shape.class)).isNotEmpty();
		assertThat(errors("{\"@type\": \"Triangle\"}", Shape.class)).isNotEmpty();
	}

	@Test
	void whatIsDeclaredNonNullIsNotNull() {
		JsonNode properties = request(Marked.class).get("properties");
		assertThat(properties.get("present")).isEqualTo(json("{'type': 'string'}"));
		assertThat(properties.get("absent")).isEqualTo(json("{'type': ['string', 'null'], 'x-optional': true}"));
		assertThat(properties.get("optional")).isEqualTo(properties.get("absent"));
		assertThat(properties.at("/all/items")).isEqualTo(properties.get("present"));
		assertThat(properties.at("/some/items")).isEqualTo(properties.get("absent"));
	}

	@Test
	void genericSubtypesAreToldApart() {
		assertFits(new Holder(new Some<>(new Circle(1)), Optional.of(new None<>())), Holder.class);
		assertThat(errors("{\"one\": {\"@type\": \"Some\", \"value\": {\"@type\": \"None\"}}}", Holder.class))
			.isNotEmpty();
	}

	@Test
	@Tag("slow")
	void typeWithoutEndIsDescribedAsFarAsItGoes() {
		JsonNode schema = request(new ParameterizedTypeReference<Endless<String>>() {
		}.getType());
		assertThat(schema.get("$defs").size()).isBetween(2, 20);
	}

	@Test
	void whatCannotBeDescribedIsAnything() {
		assertThat(request(Ambiguous.class).propertyNames()).isSubsetOf("$schema", "title");
	}

	private void assertFits(Object value, Type type) {
		String written = mapper.writerFor(mapper.constructType(type)).writeValueAsString(value);
		assertThat(errors(written, response(type))).as(written).isEmpty();
		assertThat(errors(written, request(type))).as(written).isEmpty();
	}

	private static JsonNode request(Type type) {
		return Objects.requireNonNull(schemas(type).arguments());
	}

	private static JsonNode response(Type type) {
		return Objects.requireNonNull(schemas(type).response());
	}

	/** Describe a method that takes and returns a type. */
	private static PayloadSchemas schemas(Type type) {
		SchemaWriter writer = new SchemaWriter(mapper, ConstraintReader.NONE);
		JsonNode value = writer.describe(mapper.constructType(type), null, UseSite.UNSPECIFIED.with(Nullness.NON_NULL));
		ObjectNode method = mapper.createObjectNode().set("response", value);
		method.putArray("arguments").add(value);
		writer.definitions().addTo(method);
		return new PayloadSchemas(new ContractDescription(method), method);
	}

	private List<?> errors(String value, Type type) {
		return errors(value, request(type));
	}

	private List<?> errors(String value, JsonNode schema) {
		return SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
			.getSchema(schema)
			.validate(mapper.readTree(value));
	}

	private static JsonNode json(String text) {
		return mapper.readTree(text.replace('\'', '"'));
	}

	private static Values values() {
		return new Values(1, 2, "s", Optional.of("o"), OptionalInt.of(3), Optional.of(new Point(1, 2)), Colour.RED,
				new byte[] { 1 }, new char[] { 'a' }, new long[] { 1 }, Map.of("k", 1), Set.of(new Point(3, 4)),
				List.of(List.of("deep")), Instant.now(), OffsetDateTime.now(), ZonedDateTime.now(), LocalDate.now(),
				LocalDateTime.now(), LocalTime.now(), Duration.ofSeconds(1), Year.of(2026), MonthDay.of(1, 2),
				UUID.randomUUID(), URI.create("a:b"), Locale.ROOT, ZoneId.of("UTC"), TimeUnit.DAYS, new Wrapped("w"),
				new Point(5, 6), new Point(7, 8), new Point(9, 10), 'c', 1.5, true, "some", Map.of("any", List.of()));
	}

	@NullUnmarked
	record Values(int number, Integer boxed, String text, Optional<String> optional, OptionalInt optionalInt,
			Optional<Point> optionalPoint, Colour colour, byte[] bytes, char[] characters, long[] longs,
			Map<String, Integer> map, Set<Point> points, List<List<String>> nested, Instant instant,
			OffsetDateTime offset, ZonedDateTime zoned, LocalDate date, LocalDateTime localDateTime, LocalTime time,
			Duration duration, Year year, MonthDay monthDay, UUID uuid, URI uri, Locale locale, ZoneId zone,
			TimeUnit unit, Wrapped wrapped, @JsonUnwrapped(prefix = "u") Point unwrapped,
			@JsonFormat(shape = JsonFormat.Shape.ARRAY) Point array, @JsonIgnoreProperties("y") Point half,
			char character, double real, boolean flag, Serializable some, Object anything) {

	}

	enum Colour {

		RED, @JsonProperty("green")
		LIME;

		@Override
		public String toString() {
			return name().toLowerCase(Locale.ROOT);
		}

	}

	record Wrapped(@JsonValue String value) {

	}

	record Point(int x, int y) {

	}

	record Page<T>(List<T> items, int total) {

	}

	@NullUnmarked
	record Tree(String name, List<Tree> children) {

	}

	record Namesakes(Point mine, Other.Point theirs, Page<Point> page) {

	}

	static final class Other {

		record Point(String name) {

		}

	}

	// Not final: Jackson itself would never finish a final class like this
	static class Endless<T> {

		public T value;

		public Endless<List<T>> next;

	}

	sealed interface Shape permits Square, Circle {

	}

	record Square(double side) implements Shape {

	}

	record Circle(double radius) implements Shape {

	}

	record Drawing(Shape one, List<Shape> more, Optional<Shape> maybe) {

	}

	sealed interface Maybe<T> permits Some, None {

	}

	record Some<T>(T value) implements Maybe<T> {

	}

	record None<T>() implements Maybe<T> {

	}

	record Holder(Maybe<Shape> one, Optional<Maybe<Shape>> more) {

	}

	@NullMarked
	record Marked(String present, @Nullable String absent, Optional<String> optional, List<String> all,
			List<@Nullable String> some) {

	}

	@NullMarked
	record Account(@JsonProperty(required = true) @JsonAlias("login") String name,
			@JsonSerialize(using = ToStringSerializer.class) long id,
			@JsonProperty(access = JsonProperty.Access.WRITE_ONLY) String password,
			@JsonDeserialize(using = StringDeserializer.class) String custom,
			@JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String note) {

		@JsonProperty
		boolean isAdmin() {
			return this.id == 0;
		}

	}

	enum Lenient {

		YES;

		@JsonCreator
		static Lenient of(String name) {
			return valueOf(name.toUpperCase(Locale.ROOT));
		}

	}

	enum Level {

		LOW, HIGH;

		@JsonValue
		int code() {
			return 10 * (ordinal() + 1);
		}

	}

	static class Ambiguous {

		@JsonProperty("a")
		public int first;

		@JsonProperty("a")
		public int second;

	}

	public static class Bean {

		private final String hidden = "hidden";

		@JsonIgnore
		public String getIgnored() {
			return this.hidden;
		}

		@JsonProperty("renamed")
		public String getDerived() {
			return "derived";
		}

		public boolean isFine() {
			return true;
		}

	}

}
