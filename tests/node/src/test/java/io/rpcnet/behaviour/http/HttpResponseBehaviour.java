package io.rpcnet.behaviour.http;

import java.io.IOException;
import java.net.Socket;
import java.util.List;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import reactor.core.publisher.Mono;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import io.rpcnet.RpcStatus;
import io.rpcnet.behaviour.HttpCaller.Response;
import io.rpcnet.behaviour.JobRejectedException;
import io.rpcnet.behaviour.ShopService;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

/**
 * The statuses, headers and bodies of HTTP responses.
 */
interface HttpResponseBehaviour extends HttpFixture {

	@Test
	default void resultIsJsonWithAllItsDigits() {
		String order = """
				{"id":9007199254740993,"price":0.10000000000000000000010,"day":"2030-02-28","note":"","coupon":null}""";
		Response response = post("echo", "{\"order\":%s}".formatted(order));
		assertThat(response.status()).isEqualTo(200);
		assertThat(response.header("Content-Type")).isEqualTo("application/json");
		assertThat(response.body()).isEqualTo(order);
	}

	@Test
	default void argumentsMayBeMissingOrInAnyOrder() {
		assertThat(post("repeat", "{\"times\":2,\"text\":\"a\"}").body()).isEqualTo("\"aa\"");
	}

	@Test
	default void queryParameterForAProxyIsIgnored() {
		assertThat(post("order?key=amount&", "{\"amount\":1}").status()).isLessThan(300);
	}

	@Test
	default void uploadEndsAtTheDeadline() throws IOException {
		try (Socket client = cluster().http()
			.open("behaviour.Shop/v1/order", "{", "Content-Length: 2", "Rpcnet-Timeout: 100")) {
			assertThat(client.getInputStream().readNBytes(12)).asString().isEqualTo("HTTP/1.1 504");
		}
	}

	@Test
	default void nullAndVoidAre204() {
		assertThat(List.of(post("find", ""), post("restock", withId(newId()))))
			.extracting(Response::status, Response::body)
			.containsOnly(tuple(204, ""));
	}

	@Test
	default void oneWayCallIs202() {
		assertThat(cluster().http().post("behaviour.Jobs/v1/oneWay", withId(newId())).status()).isEqualTo(202);
	}

	@Test
	default void responseNamesTheRequestIdOfTheHandler() {
		Response response = post("inspect", "{}");
		assertThat(response.requestId()).isEqualTo(response.json().path("requestId").asString());
	}

	@ParameterizedTest
	@CsvSource(textBlock = """
			INVALID_ARGUMENT,   400, Bad Request,           ,
			UNAUTHENTICATED,    401, Unauthorized,          Bearer,
			PERMISSION_DENIED,  403, Forbidden,             ,
			NOT_FOUND,          404, Not Found,             ,
			UNIMPLEMENTED,      404, Not Found,             ,
			RESOURCE_EXHAUSTED, 429, Too Many Requests,     , 3
			INTERNAL,           500, Internal Server Error, ,
			ABORTED,            502, Bad Gateway,           ,
			UNAVAILABLE,        503, Service Unavailable,   , 3
			CANCELLED,          503, Service Unavailable,   , 3
			DEADLINE_EXCEEDED,  504, Gateway Timeout,       ,
			""")
	default void failureIsAProblem(RpcStatus failure, int status, String title, String challenge, String retryAfter) {
		Response response = post("fail", "{\"status\":\"%s\"}".formatted(failure));
		assertThat(response.status()).isEqualTo(status);
		assertThat(response.header("Content-Type")).isEqualTo("application/problem+json");
		assertThat(response.header("WWW-Authenticate")).isEqualTo(challenge);
		assertThat(response.header("Retry-After")).isEqualTo(retryAfter);
		ObjectNode expected = JsonNodeFactory.instance.objectNode()
			.put("type", failure.type())
			.put("title", title)
			.put("status", status)
			.put("requestId", response.requestId())
			.put("retryable", false);
		assertThat(response.json()).isEqualTo((status < 500) ? expected.put("detail", ShopService.REASON) : expected);
	}

	@Test
	default void messageOfServerErrorIsLoggedWithTheRequestId(CapturedOutput output) {
		Response response = post("fail", "{\"status\":\"INTERNAL\"}");
		assertThat(output).containsPattern(response.requestId() + ".*" + ShopService.REASON);
	}

	@Test
	default void businessErrorIs409() {
		String id = newId();
		ledger().holdUntil(id, Mono.error(new JobRejectedException(id)));
		Response response = cluster().http().post("behaviour.Jobs/v1/request", withId(id));
		assertThat(response.status()).isEqualTo(409);
		assertThat(response.detail()).isEqualTo("Rejected " + id);
		assertThat(response.json().path("details")).hasToString(withId(id));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			behaviour.Shop/v1/order    | {"amount":"many"}   | 400 | not a valid int
			behaviour.Shop/v1/order    | {"count":1}         | 400 | The parameters are 'amount'
			behaviour.Shop/v1/order?amount=1 | {}            | 400 | 'amount' must be in the JSON body
			behaviour.Shop/v1/ordr     | {}                  | 404 | The most similar method is 'order'
			behaviour.Shop/v2/order    | {}                  | 404 | Its versions are [1]
			behaviour.Jobs/v1/channel  | {}                  | 404 | only RSocket supports
			""")
	default void wrongRequestIsRejectedWithItsCause(String path, String json, int status, String cause) {
		Response response = cluster().http().post(path, json);
		assertThat(response.status()).isEqualTo(status);
		assertThat(response.detail()).contains(cause);
	}

	@ParameterizedTest
	@ValueSource(strings = { "behaviour.Missing/v1/order", "rpcnet.Node/v1/drain", "rpcnet.Catalog/v1/services" })
	default void contractThatIsNotOfferedIs404(String path) {
		assertThat(cluster().http().post(path, "{}", "Authorization", "Bearer " + issuer().token("*")).status())
			.isEqualTo(404);
	}

	@Test
	default void whenTimeoutIsZeroThenCallIsNotExecuted() {
		String id = newId();
		assertThat(post("restock", withId(id), "Rpcnet-Timeout", "0").status()).isEqualTo(504);
		assertThat(ledger().executions(id)).isEmpty();
	}

	@Test
	default void callsAndRejectionsAreCountedAndLogged(CapturedOutput output) {
		// A director does not tag a rejection with names that only
		// the caller has supplied
		String rejectedService = (httpNode() == cluster().router()) ? "unknown" : "behaviour.Shop";
		double succeeded = requests("behaviour.Shop", "OK");
		double rejected = requests(rejectedService, "INVALID_ARGUMENT");
		Response success = post("order", "{\"amount\":1}");
		Response rejection = post("order", "{\"count\":1}");
		// The last call of an earlier test may be counted after its response
		await().untilAsserted(() -> {
			assertThat(requests("behaviour.Shop", "OK")).isGreaterThan(succeeded);
			assertThat(requests(rejectedService, "INVALID_ARGUMENT")).isGreaterThan(rejected);
			assertThat(output).containsPattern("behaviour.Shop.order ended with OK .*" + success.requestId())
				.containsPattern(rejectedService + ".* ended with INVALID_ARGUMENT .*" + rejection.requestId());
		});
	}

	private double requests(String service, String status) {
		return httpNode().bean(MeterRegistry.class)
			.find("rpc.requests")
			.tags("service", service, "status", status)
			.counters()
			.stream()
			.mapToDouble(Counter::count)
			.sum();
	}

}
