package io.rpcnet.internal.http;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import javax.tools.ToolProvider;

import com.networknt.schema.Error;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.rpcnet.NodesExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the OpenAPI document of a contract with random types against a validator that
 * also checks formats. The seed is fixed, so a failure can be reproduced.
 */
@Tag("slow")
class RandomTypesTests {

	private static final int METHODS = 150;

	/** Values that the node writes unchanged, by their Java type. */
	private static final Map<String, List<String>> VALUES = new TreeMap<>(Map.ofEntries(values("Byte", "-128", "127"),
			values("Short", "-32768"), values("Integer", "0", "2147483647"), values("Long", "9007199254740993"),
			values("Boolean", "true"), values("Double", "0.1", "1.0E300", "'NaN'", "'-Infinity'"),
			values("Float", "1.5", "'Infinity'"), values("java.math.BigInteger", "123456789012345678901234567890"),
			values("java.math.BigDecimal", "19.90"), values("String", "''", "'th\u00e9'"), values("byte[]", "'AQID'"),
			values("int[]", "[1,2]"), values("Instant", "'2026-01-31T09:30:00.000000001Z'"),
			values("OffsetDateTime", "'2026-01-31T09:30:00+01:00'"),
			values("ZonedDateTime", "'2026-01-31T09:30:00+01:00[Europe/Berlin]'"), values("LocalDate", "'2026-01-31'"),
			values("LocalDateTime", "'2026-01-31T09:30:00'"), values("LocalTime", "'09:30:00'"),
			values("OffsetTime", "'09:30+01:00'", "'09:30:01.500Z'"), values("Duration", "'PT1.5S'", "'PT-48H-1M'"),
			values("Period", "'P1Y-2D'"), values("YearMonth", "'2026-01'"), values("DayOfWeek", "'MONDAY'"),
			values("UUID", "'123e4567-e89b-12d3-a456-426614174000'"),
			values("java.net.URI", "'/tea'", "'https://example.org/th\u00e9'"),
			values("Payment", "{'@type':'Card','id':'9007199254740993'}", "{'@type':'Cash'}")));

	/** Input that a wrong schema would let pass, and a wrong decoder would change. */
	private static final List<String> OTHERS = List.of("1.5", "1.0", "200", "1e3", "\"HUGE\"", "17600000000000",
			"null");

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.standalone().webServer();

	private final Random random = new Random(77);

	private final StringBuilder source = new StringBuilder("""
			import java.time.*;
			import java.util.*;
			import com.fasterxml.jackson.annotation.JsonFormat;
			import tools.jackson.databind.annotation.JsonSerialize;
			import tools.jackson.databind.ser.std.ToStringSerializer;
			@io.rpcnet.RpcService @io.rpcnet.RpcContract(name = "r.Echo")
			public class Echo {
			public sealed interface Payment { }
			public record Card(@JsonFormat(shape = JsonFormat.Shape.STRING) long id) implements Payment { }
			public record Cash() implements Payment { }
			public record Box<T>(T value) { }
			public record Quoted(@JsonFormat(shape = JsonFormat.Shape.STRING) Optional<Long> optional,
				@JsonFormat(shape = JsonFormat.Shape.STRING) List<Optional<Long>> list,
				@JsonFormat(shape = JsonFormat.Shape.STRING) Optional<Set<Double>> set,
				@JsonFormat(shape = JsonFormat.Shape.STRING) Map<String, Long> map,
				@JsonFormat(shape = JsonFormat.Shape.STRING) Long[] array,
				@JsonFormat(shape = JsonFormat.Shape.STRING) long[] primitives,
				@JsonFormat(shape = JsonFormat.Shape.STRING) OptionalLong primitive,
				@JsonFormat(shape = JsonFormat.Shape.NUMBER) Optional<Instant> time,
				@JsonFormat(shape = JsonFormat.Shape.NUMBER) Optional<DayOfWeek> day,
				@JsonSerialize(contentUsing = ToStringSerializer.class) Optional<Long> custom) { }
			public record Numbers(Number one, List<Number> all) { }
			public Quoted quoted() {
				return new Quoted(Optional.of(1L), List.of(Optional.of(1L)), Optional.of(Set.of(1.5)), Map.of("a", 1L),
					new Long[] { 1L }, new long[] { 1 }, OptionalLong.of(1), Optional.of(Instant.ofEpochMilli(1500)),
					Optional.of(DayOfWeek.MONDAY), Optional.of(1L));
			}
			public Numbers numbers() { return new Numbers(Double.NaN, List.of(1, 1.5, Float.POSITIVE_INFINITY)); }
			public Number number() { return Double.NaN; }
			""");

	private final HttpClient client = HttpClient.newHttpClient();

	private final Set<String> floats = new HashSet<>();

	private String base;

	private JsonNode document;

	private static Map.Entry<String, List<String>> values(String type, String... json) {
		return Map.entry(type, Stream.of(json).map((value) -> value.replace('\'', '"')).toList());
	}

	@Test
	void responsesValidateAndValidRequestsKeepTheirValues(@TempDir Path directory) throws Exception {
		List<Type> types = IntStream.range(0, METHODS).mapToObj((i) -> method(i, type(3))).toList();
		try (URLClassLoader loader = compile(directory)) {
			start(loader.loadClass("Echo"));
			for (int i = 0; i < METHODS; i++) {
				for (String value : types.get(i).values()) {
					// Only responses declare the values that are not finite
					assertThat(check("m" + i, types.get(i).wrap().apply(value)))
						.as("%s in %s", value, types.get(i).name())
						.isEqualTo(!value.matches(".*(NaN|Infinity).*"));
				}
				for (String value : OTHERS) {
					check("m" + i, types.get(i).wrap().apply(value));
				}
			}
		}
	}

	@Test
	void formattedValuesAndNumbersThatAreNotFiniteValidate(@TempDir Path directory) throws Exception {
		try (URLClassLoader loader = compile(directory)) {
			start(loader.loadClass("Echo"));
			for (String method : List.of("quoted", "numbers", "number")) {
				JsonNode responses = this.document.get("paths").get("/r.Echo/v1/" + method).at("/post/responses");
				String body = post(method, "{}").body();
				assertThat(validate(responses.at("/200/content/application~1json/schema"), body)).as(body).isEmpty();
			}
		}
	}

	private HttpResponse<String> post(String method, String body) throws Exception {
		return this.client.send(HttpRequest.newBuilder(URI.create(this.base + "/r.Echo/v1/" + method))
			.header("Content-Type", "application/json")
			.POST(BodyPublishers.ofString(body))
			.build(), BodyHandlers.ofString());
	}

	/** Make a call, and return whether its request validates and has succeeded. */
	private boolean check(String method, String value) throws Exception {
		String body = "{\"box\":{\"value\":%s}}".formatted(value);
		JsonNode operation = this.document.get("paths").get("/r.Echo/v1/" + method).get("post");
		boolean valid = validate(operation.at("/requestBody/content/application~1json/schema"), body).isEmpty();
		HttpResponse<String> response = post(method, body);
		if (response.statusCode() != 200) {
			assertThat(response.statusCode()).as(body).isEqualTo(400);
			assertThat(validate(this.document.at("/components/schemas/Problem"), response.body())).isEmpty();
			return false;
		}
		assertThat(validate(operation.at("/responses/200/content/application~1json/schema"), response.body()))
			.as(response.body())
			.isEmpty();
		Comparator<JsonNode> byValue = (one, other) -> (one.isNumber() && other.isNumber())
				? compare(one.decimalValue(), other.decimalValue(), operation) : one.equals(other) ? 0 : 1;
		assertThat(!valid || json(response.body()).get("value").equals(byValue, json(value)))
			.as("%s became %s", value, response.body())
			.isTrue();
		return valid;
	}

	// A float is rounded to its precision, as its format says
	private int compare(BigDecimal one, BigDecimal other, JsonNode operation) {
		return this.floats.contains(operation.get("operationId").asString())
				? Float.compare(one.floatValue(), other.floatValue()) : one.compareTo(other);
	}

	private Type method(int index, Type type) {
		this.source.append("public Box<%1$s> m%2$d(Box<%1$s> box) { return box; }%n".formatted(type.name(), index));
		if (type.name().contains("Float")) {
			this.floats.add("REcho_m" + index);
		}
		return type;
	}

	private Type type(int depth) {
		int kind = (depth > 0) ? this.random.nextInt(6) : 5;
		if (kind > 3) {
			String name = List.copyOf(VALUES.keySet()).get(this.random.nextInt(VALUES.size()));
			return new Type(name, VALUES.get(name), UnaryOperator.identity());
		}
		Type inner = type(depth - 1);
		String name = List.of("List<%s>", "Map<String, %s>", "Optional<%s>", "Box<%s>").get(kind);
		String json = List.of("[%s]", "{\"key\":%s}", "%s", "{\"value\":%s}").get(kind);
		return new Type(name.formatted(inner.name()), inner.values(),
				(value) -> json.formatted(inner.wrap().apply(value)));
	}

	private URLClassLoader compile(Path directory) throws IOException {
		Path file = Files.writeString(directory.resolve("Echo.java"), this.source + "}");
		assertThat(ToolProvider.getSystemJavaCompiler()
			.run(null, null, null, "-parameters", "-proc:none", "-cp", System.getProperty("java.class.path"),
					file.toString()))
			.isZero();
		return new URLClassLoader(new URL[] { directory.toUri().toURL() }, getClass().getClassLoader());
	}

	private void start(Class<?> service) throws Exception {
		ConfigurableApplicationContext node = this.nodes.start(Application.class,
				(builder) -> builder
					.initializers((context) -> ((GenericApplicationContext) context).registerBean(service)),
				"--rpcnet.http.contracts=*", "--rpcnet.http.anonymous=*", "--rpcnet.http.openapi.anonymous=true",
				"--rpcnet.client.timeout=1m");
		URI location = URI.create("http://127.0.0.1:%s/rpc/openapi.json"
			.formatted(node.getEnvironment().getProperty("local.server.port")));
		this.document = json(
				this.client.send(HttpRequest.newBuilder(location).build(), BodyHandlers.ofString()).body());
		this.base = location.resolve(this.document.at("/servers/0/url").asString()).toString();
	}

	private List<Error> validate(JsonNode schema, String value) {
		return SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
			.getSchema(((ObjectNode) schema.deepCopy()).set("components", this.document.get("components")))
			.validate(json(value),
					(context) -> context.executionConfig((config) -> config.formatAssertionsEnabled(true)));
	}

	private static JsonNode json(String text) {
		return JsonMapper.shared().reader().with(JsonNodeFeature.USE_BIG_DECIMAL_FOR_FLOATS).readTree(text);
	}

	/**
	 * A Java type.
	 *
	 * @param values values of its innermost type, as JSON
	 * @param wrap turns one of them into a value of this type
	 */
	private record Type(String name, List<String> values, UnaryOperator<String> wrap) {
	}

	@EnableAutoConfiguration
	static class Application {

	}

}
