package io.rpcnet.data;

import java.util.List;
import java.util.Map;

import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Positive;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.MediaType;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.util.MultiValueMap;
import org.springframework.web.ErrorResponse;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcService;
import io.rpcnet.client.RpcClientFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

/**
 * Tests for the rules of controllers that also apply to handlers.
 */
@ExtendWith(OutputCaptureExtension.class)
class ControllerRulesTests {

	private static final Refund NEGATIVE = new Refund(-500);

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withGossip()
		.webServer()
		.properties("rpcnet.client.wait-for-worker=60s", "rpcnet.client.timeout=60s",
				"rpcnet.http.contracts=shop.Orders", "rpcnet.http.anonymous=shop.Orders",
				"rpcnet.warnings.ignore=ignored-constraint");

	private static ConfigurableApplicationContext node;

	private static Refunds refunds;

	@BeforeAll
	static void start() {
		node = nodes.start(Shop.class);
		refunds = node.getBean(RpcClientFactory.class).create(Refunds.class);
	}

	@Test
	void unsupportedConstraintLeavesAllOthersInForce() {
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> refunds.all(List.of(NEGATIVE)))
			.withMessageContaining("'refunds[0].cents' must");
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> refunds.boxed(-1, new Box<>(1)))
			.withMessageContaining("'count' must");
	}

	@Test
	void unsupportedConstraintPreventsStartup() {
		assertThatRuntimeException().isThrownBy(() -> nodes.start(Shop.class, "--rpcnet.warnings.ignore=plaintext"))
			.havingRootCause()
			.withMessageContainingAll("[ignored-constraint", "constraints of the methods [boxed]");
	}

	@Test
	void constraintsApplyToEachItemOfAStream() {
		assertThat(refunds.stream("broken", Flux.just(new Refund(5))).block()).isOne();
		assertThatExceptionOfType(RpcException.class)
			.isThrownBy(() -> refunds.stream("broken", Flux.just(new Refund(5), NEGATIVE)).block())
			.withMessageContaining("'refunds.cents' must");
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> refunds.amounts(Flux.just(5, -500)).block())
			.withMessageContaining("'cents' must");
	}

	@Test
	void validAppliesIfOnlyTheControllerDeclaresIt() {
		assertThatExceptionOfType(RpcException.class)
			.isThrownBy(() -> node.getBean(RpcClientFactory.class).create(Orders.class).pay(NEGATIVE))
			.withMessageContaining("'refund.cents' must");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			200 | customer=ada               | {"customer":"ada"}
			200 | customer=&size=0&tags=c    | {"customer":"","size":0,"tags":["c"]}
			200 | customer=ada&tags=&note=hi | {"customer":"ada","tags":[],"note":"hi"}
			400 | size=1                     | {"size":1}
			""")
	void requiredParametersAndDefaultsAreEnforced(int status, String query, String arguments) {
		ResponseEntity<String> controller = post("/find?" + query, "{}");
		ResponseEntity<String> service = post("/rpc/shop.Orders/v1/find", arguments);
		assertThat(List.of(controller.getStatusCode().value(), service.getStatusCode().value())).containsOnly(status);
		assertThat(service.getBody()).contains((status == 200) ? controller.getBody() : "'customer' must not be null");
	}

	@Test
	void unusableDefaultFailsOnlyTheCallsThatNeedIt(CapturedOutput output) {
		Orders orders = node.getBean(RpcClientFactory.class).create(Orders.class);
		assertThat(orders.round(2)).isEqualTo(2);
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> orders.round(null));
		assertThat(output).contains("The 'defaultValue' of the parameter 'digits' cannot be used");
	}

	@Test
	void requiredListMustNotBeEmpty() {
		Orders orders = node.getBean(RpcClientFactory.class).create(Orders.class);
		assertThat(post("/count?codes=1", "{}").getStatusCode().value()).isEqualTo(400);
		assertThat(orders.count(List.of(1L), new int[] { 2 })).isEqualTo(2);
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> orders.count(List.of(), new int[] { 2 }))
			.withMessageContaining("'ids' must not be empty");
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> orders.count(List.of(1L), new int[0]))
			.withMessageContaining("'codes' must not be empty");
	}

	@ParameterizedTest
	@ValueSource(ints = { 404, 409, 429, 503 })
	void errorResponseKeepsItsStatusAndRetryAfter(int status) {
		assertThat(List.of(post("/fail?status=" + status, "{}"),
				post("/rpc/shop.Orders/v1/fail", "{\"status\":%d}".formatted(status))))
			.extracting((response) -> response.getStatusCode().value() + " " + response.getHeaders().get("Retry-After"))
			.containsOnly(status + " [30]");
	}

	private static ResponseEntity<String> post(String path, String json) {
		return RestClient.create("http://127.0.0.1:" + node.getEnvironment().getProperty("local.server.port"))
			.post()
			.uri(path)
			.contentType(MediaType.APPLICATION_JSON)
			.body(json)
			.retrieve()
			.onStatus((response) -> true)
			.toEntity(String.class);
	}

	public record Refund(@Positive int cents) {
	}

	public record Box<T>(T content) {
	}

	@RpcContract(name = "shop.Refunds")
	public interface Refunds {

		String all(List<@Valid Refund> refunds);

		Mono<Long> stream(@NotNull String reason, Flux<@Valid Refund> refunds);

		Mono<Long> amounts(Flux<@Positive Integer> cents);

		String boxed(@Positive int count, Box<@Positive Integer> cents);

	}

	@RpcService
	static class RefundService implements Refunds {

		@Override
		public String all(List<Refund> refunds) {
			return "paid";
		}

		@Override
		public Mono<Long> stream(String reason, Flux<Refund> refunds) {
			return refunds.count();
		}

		@Override
		public Mono<Long> amounts(Flux<Integer> cents) {
			return cents.count();
		}

		@Override
		public String boxed(int count, Box<Integer> cents) {
			return "paid";
		}

	}

	@RpcContract(name = "shop.Orders")
	public interface Orders {

		@PostMapping("/find")
		String find(@RequestParam String customer, @RequestParam(defaultValue = "${page.size:20}") int size,
				@RequestParam(defaultValue = "a,b") List<String> tags, @RequestParam(required = false) String note);

		@PostMapping("/count")
		int count(@RequestParam List<Long> ids, @RequestParam int[] codes);

		@PostMapping("/fail")
		void fail(@RequestParam int status);

		@PostMapping("/round")
		int round(@RequestParam(defaultValue = "many") Integer digits);

		@PostMapping("/pay")
		String pay(Refund refund);

	}

	@RpcService
	@RestController
	static class OrderController implements Orders {

		@Override
		public String find(String customer, int size, List<String> tags, String note) {
			return "%s %d %s %s".formatted(customer, size, tags, note);
		}

		@Override
		public int count(List<Long> ids, int[] codes) {
			return ids.size() + codes.length;
		}

		@Override
		public int round(Integer digits) {
			return digits;
		}

		@Override
		public void fail(int status) {
			throw new LaterException(status);
		}

		@Override
		public String pay(@Valid Refund refund) {
			return "paid";
		}

	}

	static class LaterException extends RuntimeException implements ErrorResponse {

		private final int status;

		LaterException(int status) {
			this.status = status;
		}

		@Override
		public HttpStatusCode getStatusCode() {
			return HttpStatusCode.valueOf(this.status);
		}

		@Override
		public HttpHeaders getHeaders() {
			return new HttpHeaders(MultiValueMap.fromSingleValue(Map.of("Retry-After", "30")));
		}

		@Override
		public ProblemDetail getBody() {
			return ProblemDetail.forStatus(this.status);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import({ RefundService.class, OrderController.class })
	static class Shop {

	}

}
