package io.rpcnet.internal.http.openapi;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;

import com.networknt.schema.Error;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.security.oauth2.jwt.BadJwtException;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.rpcnet.NodesExtension;
import io.rpcnet.internal.http.TicketService;
import io.rpcnet.internal.http.catalog.HttpSettings;
import io.rpcnet.internal.http.catalog.OfferedContracts;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a node serves its OpenAPI document, and responds as the document states.
 */
class OpenApiEndpointTests {

	private static final String TOKEN = "token-of-ada";

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.standalone()
		.webServer()
		.properties("rpcnet.http.contracts=shop.*");

	private static final HttpClient client = HttpClient.newHttpClient();

	private static ConfigurableApplicationContext node;

	private static URI location;

	private static JsonNode document;

	@BeforeAll
	static void start() throws Exception {
		node = nodes.start(Application.class, "--server.servlet.context-path=/shop", "--rpcnet.http.path=/api/rpc",
				"--spring.application.name=theatre");
		location = uri(node, "/shop/api/rpc/openapi.json");
		document = json(send(HttpRequest.newBuilder(location), TOKEN).body());
	}

	@Test
	void documentNeedsAValidToken() throws Exception {
		HttpResponse<String> anonymous = client.send(HttpRequest.newBuilder(location).build(), BodyHandlers.ofString());
		assertThat(anonymous.statusCode()).isEqualTo(401);
		assertThat(validate(document.at("/components/schemas/Problem"), anonymous.body())).isEmpty();
		assertThat(send(HttpRequest.newBuilder(location), "forged").statusCode()).isEqualTo(401);
	}

	@Test
	void whenDocumentIsAnonymousThenCallsStillNeedAToken() throws Exception {
		URI open = uri(nodes.start(Application.class, "--rpcnet.http.openapi.anonymous=true"), "/rpc/openapi.json");
		HttpResponse<String> response = client.send(HttpRequest.newBuilder(open).build(), BodyHandlers.ofString());
		assertThat(response.headers().firstValue("Content-Type")).hasValue("application/json");
		assertThat(json(response.body()).get("paths")).isEqualTo(document.get("paths"));
		assertThat(client.send(post(open, "lastNumber", "{}").build(), BodyHandlers.ofString()).statusCode())
			.isEqualTo(401);
	}

	@Test
	void documentIsNamedAfterTheApplicationAndOmitsBuiltInContracts() {
		assertThat(document.at("/info/title").asString()).isEqualTo("theatre");
		assertThat(document.get("tags").findValuesAsString("name")).containsExactly("shop.Tickets");
	}

	@Test
	void documentIsCreatedOnceWhileContractsAreUnchanged() {
		OpenApiDocuments documents = new OpenApiDocuments(node.getBean(HttpSettings.class),
				node.getBean(OfferedContracts.class), node.getEnvironment());
		assertThat(documents.get().block()).isNotEmpty().isSameAs(documents.get().block());
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			book | 200 | {"day":"2026-03-14","seats":2,"payment":{"@type":"Card","holder":"Ada"},"note":null}
			book | 200 | {"day":"2026-03-14","seats":2,"payment":{"@type":"Voucher","code":"v","remainder":null}}
			book | 409 | {"day":"2026-03-14","seats":5,"payment":{"@type":"Card","holder":"Ada"}}
			book | 409 | {"day":"2026-01-01","seats":1,"payment":{"@type":"Card","holder":"Ada"}}
			find | 200 | {"number":9007199254740993}
			find | 204 | {"number":1}
			findAll | 200 | {"numbers":[1,9007199254740993]}
			cancel | 204 | {"number":9007199254740993}
			cancel | 404 | {"number":1}
			remind | 202 | {"number":1}
			lastNumber | 200 | {}
			stamp | 200 | {"image":"AQID"}
			echo | 204 | {"values":null}
			echo | 200 | {"values":{"small":1}}
			echo | 200 | {"values":{"amount":1.50,"bytes":"AQ==","payments":[null],"children":{"a":{},"b":null}}}
			echo | 200 | {"values":{"category":"STALLS","rows":{"BALCONY":[{"holder":"Ada"},null]}}}
			echo | 200 | {"values":{"duration":"PT5M","days":["2026-03-14"],"anything":[1]}}
			""")
	void requestAndResponseMatchTheDocument(String method, int status, String body) throws Exception {
		assertThat(validate(requestSchema(method), body)).isEmpty();
		HttpResponse<String> response = send(post(location, method, body), TOKEN);
		assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
		JsonNode content = operation(method).get("responses").required(String.valueOf(status)).path("content");
		assertThat(content.propertyNames()).containsExactlyElementsOf(response.headers().allValues("Content-Type"));
		content.forEach((type) -> assertThat(validate(type.get("schema"), response.body())).isEmpty());
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			book | {"seats":2,"payment":{"@type":"Card","holder":"Ada"}}
			book | {"day":"2026-03-14","seats":2,"payment":{"@type":"Cash"}}
			find | {"number":1,"other":2}
			echo | {"values":{"small":40000}}
			""")
	void nodeAndDocumentBothRejectInvalidArguments(String method, String body) throws Exception {
		assertThat(validate(requestSchema(method), body)).isNotEmpty();
		HttpResponse<String> response = send(post(location, method, body), TOKEN);
		assertThat(response.statusCode()).isEqualTo(400);
		assertThat(validate(document.at("/components/schemas/Problem"), response.body())).isEmpty();
	}

	@Test
	void businessErrorMatchesOnlyItsOwnSchema() throws Exception {
		String problem = send(post(location, "book", """
				{"day":"2026-03-14","seats":5,"payment":{"@type":"Card","holder":"Ada"}}"""), TOKEN).body();
		assertThat(validate(document.at("/components/schemas/ShopTicketsSoldOutProblem"), problem)).isEmpty();
		assertThat(validate(document.at("/components/schemas/ShopTicketsClosedProblem"), problem)).isNotEmpty();
	}

	@Test
	void itemsOfAStreamMatchTheItemSchema() throws Exception {
		JsonNode schema = operation("payments").at("/responses/200/content/text~1event-stream/x-item-schema");
		String events = send(post(location, "payments", "{\"count\":2}"), TOKEN).body();
		assertThat(List.of(events.split("\n\n"))).filteredOn((event) -> event.startsWith("data: "))
			.hasSize(2)
			.allSatisfy((event) -> assertThat(validate(schema, event.substring("data: ".length()))).isEmpty());
		assertThat(validate(schema, "{}")).isNotEmpty();
	}

	private static JsonNode operation(String method) {
		return document.get("paths").required("/shop.Tickets/v1/" + method).get("post");
	}

	private static JsonNode requestSchema(String method) {
		return operation(method).at("/requestBody/content/application~1json/schema");
	}

	private static List<Error> validate(JsonNode schema, String value) {
		return SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
			.getSchema(((ObjectNode) schema.deepCopy()).set("components", document.get("components")))
			.validate(json(value));
	}

	private static HttpRequest.Builder post(URI ofDocument, String method, String body) {
		URI server = ofDocument.resolve(document.at("/servers/0/url").asString());
		return HttpRequest.newBuilder(URI.create(server + "/shop.Tickets/v1/" + method))
			.header("Content-Type", "application/json")
			.POST(BodyPublishers.ofString(body));
	}

	private static HttpResponse<String> send(HttpRequest.Builder request, String token) throws Exception {
		return client.send(request.header("Authorization", "Bearer " + token).build(), BodyHandlers.ofString());
	}

	private static URI uri(ConfigurableApplicationContext server, String path) {
		return URI.create("http://127.0.0.1:" + server.getEnvironment().getProperty("local.server.port") + path);
	}

	private static JsonNode json(String text) {
		return JsonMapper.shared().readTree(text);
	}

	@EnableAutoConfiguration
	@Import(TicketService.class)
	static class Application {

		@Bean
		JwtDecoder jwtDecoder() {
			return (token) -> {
				if (!token.equals(TOKEN)) {
					throw new BadJwtException("Unknown token");
				}
				return Jwt.withTokenValue(token).header("alg", "none").subject("ada").build();
			};
		}

	}

}
