package io.rpcnet.cli;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import com.google.api.HttpRule;
import com.google.protobuf.Any;
import com.google.protobuf.Empty;
import com.google.protobuf.Field;
import com.google.protobuf.Option;
import com.google.protobuf.StringValue;
import com.google.protobuf.TypeRegistry;
import com.google.protobuf.util.JsonFormat;
import com.google.rpc.BadRequest;
import com.google.rpc.BadRequest.FieldViolation;
import com.google.rpc.Status;
import com.google.type.Date;
import com.google.type.LatLng;
import com.google.type.Money;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcError;
import io.rpcnet.RpcException;
import io.rpcnet.RpcService;
import io.rpcnet.RpcStatus;
import io.rpcnet.client.RpcClientFactory;
import io.rpcnet.transport.RpcServer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests a contract of protobuf messages with the CLI, over HTTP and with a typed client.
 */
class ProtobufCallTests {

	private static final FieldViolation VIOLATION = FieldViolation.newBuilder()
		.setField("pieces")
		.setDescription("is negative")
		.build();

	private static final BadRequest DETAILS = BadRequest.newBuilder().addFieldViolations(VIOLATION).build();

	private static final Status STATUS = Status.newBuilder().setCode(3).addDetails(Any.pack(DETAILS)).build();

	private static final HttpClient http = HttpClient.newHttpClient();

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withFixedMembership()
		.webServer()
		.properties("rpcnet.http.contracts=shop.*", "rpcnet.http.anonymous=shop.*",
				"rpcnet.http.openapi.anonymous=true");

	private static ConfigurableApplicationContext node;

	private static Prices client;

	@BeforeAll
	static void start() {
		node = nodes.start(Shop.class);
		nodes.join("shop", node, Map.of(), "shop.Prices");
		client = node.getBean(RpcClientFactory.class).create(Prices.class);
	}

	@Test
	void describeShowsMessagesWithTheirNumbersAndTypes() {
		assertThat(run("describe", "shop.Prices").out()).contains(
				"name(article: google.protobuf.StringValue) -> google.protobuf.StringValue", "google.type.Money {",
				"  currencyCode: string  (field 1, alias currency_code)", "  units: int64  (field 2)",
				"  get: string  (field 2, oneof pattern)",
				"  fieldViolations: repeated google.rpc.BadRequest.FieldViolation  (field 1)");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			name tea                                            | "Green tea"
			name -d "tea"                                       | "Green tea"
			price units=9007199254740993 currency_code=EUR      | {"currencyCode":"EUR","units":"9007199254740993"}
			price -d {"units":"7"}                              | {"units":"7"}
			price -d {"units":7,"added":1} --allow-unknown      | {"units":"7"}
			field kind=9 cardinality=77                         | {"kind":"TYPE_STRING","cardinality":77}
			field -d {"kind":9}                                 | {"kind":"TYPE_STRING"}
			ping                                                | {}
			""")
	void callTakesAndPrintsTheJsonForm(String words, String response) {
		CommandRun run = run(("call shop.Prices." + words + " --json").split(" "));
		assertThat(run.out().strip()).as(run.err()).isEqualTo(response);
	}

	@ParameterizedTest
	@ValueSource(strings = { "{'@type':'x/google.type.Money','units':'3'}", "{'@type':'x/google.type.Date','day':7}",
			"{'@type':'x/google.rpc.Status','details':[{'@type':'x/google.type.LatLng','latitude':1.5}]}" })
	void anyContainsMessagesOfTheContractAndOfRegistryBeans(String any) throws Exception {
		String option = "{'value':%s}".formatted(any).replace('\'', '"');
		CommandRun run = run("call", "shop.Prices.option", "-d", option, "--json");
		assertThat(run.out().strip()).as(run.err()).isEqualTo(option);
		assertThat(post("option", "{\"option\":" + option + "}")).hasToString(option);
	}

	@Test
	void anyOfAnotherTypeIsNamed() {
		assertThat(run("call", "shop.Prices.option", "value.@type=x/google.type.Color").err())
			.contains("unknown type 'google.type.Color'", "TypeRegistry bean");
	}

	@Test
	void whenWrapperIsGivenAsAnObjectThenCallWarns() {
		assertThat(run("call", "shop.Prices.name", "-d", "{\"value\":\"tea\"}").err()).contains("write article=VALUE");
	}

	@Test
	void exampleHasOneFieldOfAOneof() {
		String example = run("describe", "shop.Prices.route").out().replaceFirst("(?s).*'(rule=.*)'.*", "$1");
		assertThat(run("call", "shop.Prices.route", example).out()).contains("\"get\"");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			price | {"price": {"units": 7, "added": {"a": 1}}} | {"units":"7"}
			price | {}                                         | {}
			name  | {"article": "tea"}                         | "Green tea"
			""")
	void gatewayTakesAndReturnsTheJsonForm(String method, String body, String response) throws Exception {
		assertThat(post(method, body)).hasToString(response);
	}

	@Test
	void invalidFieldIsNamedButNotQuoted() throws Exception {
		assertThat(post("price", "{\"price\": {\"units\": \"secret\"}}").path("detail").asString())
			.endsWith("at 'price.units': expected a value of type int64.")
			.doesNotContain("secret");
	}

	@Test
	void documentNamesMessagesWithoutTheirPackages() throws Exception {
		JsonNode schemas = send(request("openapi.json")).at("/components/schemas");
		assertThat(schemas.at("/ShopPricesMoney/properties/units/type").asString()).isEqualTo("string");
		assertThat(schemas.at("/ShopPricesHttpRuleInput/description").asString()).contains("get, put, post");
	}

	@Test
	void messagesArePropertiesOfABusinessError() throws Exception {
		assertThatExceptionOfType(RejectedException.class).isThrownBy(client::place).satisfies((ex) -> {
			assertThat(ex.getDetails()).isEqualTo(DETAILS);
			assertThat(ex.getViolations()).containsExactly(VIOLATION);
			assertThat(ex.getRefund()).isNull();
		});
		assertThat(post("place", "{}").at("/details/details/fieldViolations/0/field").asString()).isEqualTo("pieces");
	}

	@Test
	void messageIsTheDetailsOfAFailure() {
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> client.add(Empty.getDefaultInstance()))
			.satisfies((ex) -> assertThat(ex.details(Status.class)).isEqualTo(STATUS));
	}

	private static CommandRun run(String... words) {
		String address = "127.0.0.1:" + node.getBean(RpcServer.class).address().getPort();
		return CommandRun.of(Stream.concat(Stream.of(words), Stream.of("--plain", "--to", address, "--timeout", "60"))
			.toArray(String[]::new));
	}

	private static JsonNode post(String method, String body) throws Exception {
		return send(request("shop.Prices/v1/" + method).header("Content-Type", "application/json")
			.POST(BodyPublishers.ofString(body)));
	}

	private static HttpRequest.Builder request(String path) {
		return HttpRequest.newBuilder(URI
			.create(node.getEnvironment().resolvePlaceholders("http://127.0.0.1:${local.server.port}/rpc/" + path)));
	}

	private static JsonNode send(HttpRequest.Builder request) throws Exception {
		return JsonMapper.shared().readTree(http.send(request.build(), BodyHandlers.ofString()).body());
	}

	@RpcContract(name = "shop.Prices")
	public interface Prices {

		StringValue name(StringValue article);

		Money price(Money price);

		HttpRule route(HttpRule rule);

		Option option(Option option);

		Field field(Field field);

		Empty ping(Empty request);

		void add(Empty request);

		void place() throws RejectedException;

	}

	@RpcError(type = "shop/rejected")
	public static class RejectedException extends RuntimeException {

		private final BadRequest details;

		private final List<FieldViolation> violations;

		private final Money refund;

		RejectedException(BadRequest details, List<FieldViolation> violations, Money refund) {
			super("Rejected.");
			this.details = details;
			this.violations = violations;
			this.refund = refund;
		}

		public BadRequest getDetails() {
			return this.details;
		}

		public List<FieldViolation> getViolations() {
			return this.violations;
		}

		public Money getRefund() {
			return this.refund;
		}

	}

	@RpcService
	static class PriceService implements Prices {

		@Override
		public StringValue name(StringValue article) {
			return StringValue.of("Green " + article.getValue());
		}

		@Override
		public Money price(Money price) {
			return price;
		}

		@Override
		public HttpRule route(HttpRule rule) {
			return rule;
		}

		@Override
		public Option option(Option option) {
			return option;
		}

		@Override
		public Field field(Field field) {
			return field;
		}

		@Override
		public Empty ping(Empty request) {
			return request;
		}

		@Override
		public void add(Empty request) {
			throw new RpcException(RpcStatus.INVALID_ARGUMENT, "Rejected.").withDetails(STATUS);
		}

		@Override
		public void place() {
			throw new RejectedException(DETAILS, List.of(VIOLATION), null);
		}

	}

	@EnableAutoConfiguration
	@Import(PriceService.class)
	static class Shop {

		@Bean
		TypeRegistry dates() {
			return TypeRegistry.newBuilder().add(Date.getDescriptor()).add(Status.getDescriptor()).build();
		}

		@Bean
		JsonFormat.TypeRegistry places() {
			return JsonFormat.TypeRegistry.newBuilder().add(LatLng.getDescriptor()).build();
		}

	}

}
