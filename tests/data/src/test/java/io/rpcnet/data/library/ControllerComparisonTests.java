package io.rpcnet.data.library;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;

import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.Slice;
import org.springframework.data.domain.Sort;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.client.RpcClientFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

/**
 * Tests that a service of a JPA application behaves like the same code as a controller.
 */
@ExtendWith(OutputCaptureExtension.class)
class ControllerComparisonTests {

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withGossip()
		.webServer()
		.properties("rpcnet.client.timeout=60s", "rpcnet.http.timeout=60s", "spring.jpa.open-in-view=true",
				"spring.data.web.pageable.serialization-mode=via-dto", "spring.data.web.pageable.max-page-size=2",
				"rpcnet.http.contracts=library.Library", "rpcnet.http.anonymous=library.Library",
				"rpcnet.http.openapi.anonymous=true");

	private static final String RPC = "/rpc/library.Library/v1/";

	private static final HttpClient http = HttpClient.newHttpClient();

	private static ConfigurableApplicationContext node;

	private static Library library;

	@BeforeAll
	static void start() {
		node = nodes.start(LibraryApplication.class, "--rpcnet.serialization.apply-modules-and-views=true");
		library = node.getBean(RpcClientFactory.class).create(Library.class);
	}

	@Test
	void entityHasItsLazyCollectionAndLacksItsHiddenField() throws Exception {
		JsonNode expected = json("/book?id=1", "");
		assertThat(expected.toString()).contains("tea").doesNotContain("secret");
		assertThat(List.of(json(RPC + "book", "{'id':1}"), tree(library.book(1)), tree(library.maybe(1))))
			.containsOnly(expected);
	}

	@Test
	void proxyOfAnEntityIsLoadedAndLacksItsHiddenField() throws Exception {
		JsonNode expected = json("/loan?id=1", "");
		assertThat(expected.toString()).contains("Assam").doesNotContain("secret");
		assertThat(json(RPC + "loan", "{'id':1}")).isEqualTo(expected);
		assertThat(library.loan(1).book()).extracting(Book::getTitle, Book::getState).containsExactly("Assam", null);
	}

	@ParameterizedTest
	@CsvSource({ "0, 1", "1, 2", "7, 2" })
	void pagesAreEqual(int number, int size) throws Exception {
		assertThat(List.of(tree(library.page(PageRequest.of(number, size))),
				json(RPC + "page", "{'request':{'page':%d,'size':%d}}".formatted(number, size))))
			.<JsonNode>extracting((page) -> ((ObjectNode) page).retain("content", "page"))
			.containsOnly(json("/page?page=%d&size=%d".formatted(number, size), ""));
	}

	@Test
	void requestAboveTheLimitOfControllersIsRejected() {
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> library.page(Pageable.unpaged()))
			.withMessageContaining("limited to 2.");
	}

	@Test
	void nextSliceOfProjectionsKeepsTheOrder() throws Exception {
		Slice<Library.Title> next = library
			.titles(library.titles(PageRequest.of(0, 2, Sort.by("id").descending())).nextPageable());
		assertThat(next).extracting(Library.Title::getTitle).containsExactly("Assam");
		assertThat(tree(next.getContent())).isEqualTo(json("/titles?page=1&size=2&sort=id,desc", "").get("content"));
	}

	@Test
	void viewAppliesToTheContentOfAPage() throws Exception {
		assertThat(json(RPC + "summaries", "{'request':{'size':1}}").get("content"))
			.hasToString("[{\"title\":\"Assam\"}]");
	}

	@ParameterizedTest
	@ValueSource(strings = { "page", "summaries", "titles" })
	void openApiDocumentDescribesRequestAndResponse(String method) throws Exception {
		JsonNode document = JsonMapper.shared()
			.readTree(
					http.send(request(node, "/rpc/openapi.json").build(), HttpResponse.BodyHandlers.ofString()).body());
		JsonNode operation = document.get("paths")
			.propertyStream()
			.filter((path) -> path.getKey().endsWith("/" + method))
			.findFirst()
			.orElseThrow()
			.getValue()
			.get("post");
		Schema response = schema(document, operation.at("/responses/200"));
		for (String request : List.of("{'request':{}}", "{'request':{'sort':[{'property':'title'}]}}")) {
			assertThat(schema(document, operation.get("requestBody"))
				.validate(JsonMapper.shared().readTree(request.replace('\'', '"')))).isEmpty();
			assertThat(response.validate(json(RPC + method, request))).isEmpty();
		}
		assertThat(response.validate(tree(Map.of("content", List.of(7))))).isNotEmpty();
	}

	@Test
	void changeOfAManagedEntityIsWritten() throws Exception {
		post(node, "/rename?id=2&title=REST", "");
		library.rename(3, "RPC");
		assertThat(node.getBean(Books.class).findAllById(List.of(2L, 3L))).extracting(Book::getTitle)
			.containsExactly("REST", "RPC");
	}

	@Test
	void constraintsApply() throws Exception {
		assertThat(List.of(post(node, "/refund", "{'cents':-500}"),
				post(node, RPC + "refund", "{'refund':{'cents':-500}}"), post(node, "/book?id=0", ""),
				post(node, RPC + "book", "{'id':0}")))
			.extracting(HttpResponse::statusCode)
			.containsOnly(400);
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> library.refund(new Library.Refund(-500)))
			.withMessageContaining("'refund.cents'");
	}

	@ParameterizedTest
	@CsvSource({ "401, 401, UNAUTHENTICATED, Declared", "404, 404, NOT_FOUND, Declared",
			"409, 409, INVALID_ARGUMENT, Declared", "429, 429, RESOURCE_EXHAUSTED, Declared",
			"annotated, 403, PERMISSION_DENIED, Overdue", "subclass, 403, PERMISSION_DENIED, Overdue",
			"wrapped, 403, PERMISSION_DENIED, Overdue", "problem, 410, INVALID_ARGUMENT, Gone",
			"key, 409, INVALID_ARGUMENT, Lent", "503, 503, INTERNAL, The handler .*",
			"client, 500, INTERNAL, The handler .*" })
	void errorsCorrespond(String how, int code, RpcStatus status, String message) throws Exception {
		assertThat(post(node, "/fail?how=" + how, "").statusCode()).isEqualTo(code);
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> library.fail(how))
			.withMessageMatching(message)
			.returns(status, RpcException::status)
			.returns(false, RpcException::isRetryable);
	}

	@ParameterizedTest
	@CsvSource({ "400, 400", "409, 409", "422, 422", "499, 400" })
	void statusIsKeptOverHttp(String how, int code) throws Exception {
		String body = "{'how':'%s'}".formatted(how);
		assertThat(List.of(post(node, RPC + "fail", body), post(node, RPC + "failInNestedCall", body),
				post(node, "/nested?how=" + how, "")))
			.extracting(HttpResponse::statusCode)
			.containsOnly(code);
	}

	@Test
	void businessErrorHasItsLazyCollection() {
		assertThatExceptionOfType(Library.ReservedException.class).isThrownBy(() -> library.reserve(1))
			.returns(List.of("tea"), Library.ReservedException::getTopics);
	}

	@Test
	void startupNamesAStreamOfLazyEntities(CapturedOutput output) {
		assertThat(output).containsOnlyOnce("returns entities with lazy").contains("'library.Library.stream' returns");
	}

	@Test
	void whenNothingIsSetThenStartupNamesTheDifferences(CapturedOutput output) throws Exception {
		assertThat(output).doesNotContain("hides or replaces");
		assertThatRuntimeException().isThrownBy(() -> nodes.start(LibraryApplication.class))
			.withStackTraceContaining("the fields [supplier] of")
			.withStackTraceContaining("summaries' include the fields [id, state, supplier, topics] of");
		try (ConfigurableApplicationContext plain = nodes.start(LibraryApplication.class,
				"--rpcnet.serialization.apply-modules-and-views=false",
				"--rpcnet.server.handlers.open-entity-manager=false")) {
			// Without an entity manager over RSocket, /rpc has none either
			assertThat(post(plain, RPC + "rename", "{'id':1,'title':'Lost'}").statusCode()).isEqualTo(204);
			assertThat(plain.getBean(Books.class).findById(1L)).map(Book::getTitle).hasValue("Assam");
		}
	}

	private static Schema schema(JsonNode document, JsonNode body) {
		ObjectNode schema = (ObjectNode) body.at("/content/application~1json/schema").deepCopy();
		return SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
			.getSchema(schema.set("components", document.get("components")));
	}

	private static JsonNode tree(Object value) {
		return JsonMapper.shared().readTree(node.getBean(JsonMapper.class).writeValueAsString(value));
	}

	private static JsonNode json(String path, String body) throws Exception {
		HttpResponse<String> response = post(node, path, body);
		assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
		return JsonMapper.shared().readTree(response.body());
	}

	private static HttpResponse<String> post(ConfigurableApplicationContext target, String path, String body)
			throws Exception {
		return http.send(request(target, path).header("Content-Type", "application/json")
			.POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
			.build(), HttpResponse.BodyHandlers.ofString());
	}

	private static HttpRequest.Builder request(ConfigurableApplicationContext target, String path) {
		return HttpRequest.newBuilder(
				URI.create("http://127.0.0.1:" + target.getEnvironment().getProperty("local.server.port") + path));
	}

}
