package io.rpcnet.internal.check.migration;

import feign.FeignException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.jackson.autoconfigure.JsonMapperBuilderCustomizer;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.annotation.CookieValue;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.reactive.function.client.WebClientResponseException;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.registry.ImportHttpServices;
import tools.jackson.databind.PropertyNamingStrategies;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.WarningItems;

import static org.assertj.core.api.Assertions.assertThatRuntimeException;

/**
 * Tests what each side reports if a client and its controller have their own interfaces
 * and JSON configuration. What is declared but not expected is harmless.
 */
@ExtendWith(OutputCaptureExtension.class)
class SeparateInterfacesTests {

	private static final String JSON = """
			application/spring.jackson.timezone                  with a time of day.*rpcnet.serialization.time-zone
			application/spring.jackson.defaultpropertyinclusion  RpcMapperCustomizer
			application/naming                                   JSON configuration
			""";

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.standalone()
		.properties("spring.jackson.time-zone=Asia/Tokyo", "spring.jackson.defaultPropertyInclusion=non_null",
				"spring.jackson.serialization.INDENT_OUTPUT=true",
				"spring.jackson.deserialization.fail-on-unknown-properties=false");

	@Test
	void callerReportsWhatOnlyItsHttpClientApplies(CapturedOutput output) {
		assertThatRuntimeException().isThrownBy(() -> this.nodes.start(Caller.class, "--rpcnet.client.timeout=60s",
				"--rpcnet.client.contracts.Bank.protocol=rpc", "--rpcnet.client.contracts.Bank.addresses=127.0.0.1:1"));
		WarningItems.assertReported(output, JSON + """
				Bank/note.token.header            by position
				Bank/note.session.header          by position
				!Bank/open.query                  Pass the value
				!Bank/flagged.query               Pass the value
				Bank/open.Retryable               RpcException
				Bank/BankClient.Retryable         RpcException
				application/teller.pay.Retryable  RpcException
				""");
	}

	@Test
	void serviceReportsWhatOnlyItsControllerApplies(CapturedOutput output) {
		this.nodes.webServer().start(BankController.class);
		WarningItems.assertReported(output, JSON);
	}

	@RpcContract(name = "Bank")
	@Retryable(WebClientResponseException.class)
	public interface BankClient {

		@GetExchange("/note")
		String note(@RequestHeader("Authorization") String token, @CookieValue String session,
				@RequestParam String text);

		@GetExchange("/orders?status=OPEN")
		@Retryable(excludes = HttpClientErrorException.Conflict.class)
		String open();

		@GetExchange("/orders?owner={owner}&flagged")
		String flagged(@PathVariable String owner);

		@GetExchange("/orders?from={from}&to={to}")
		@Retryable(RuntimeException.class)
		String between(@PathVariable String from, @PathVariable String to);

	}

	@Component("teller")
	record Teller(BankClient bank) {

		@Retryable(FeignException.class)
		void pay() {
		}

	}

	@EnableAutoConfiguration
	@ImportHttpServices(BankClient.class)
	@Import({ Json.class, Teller.class })
	static class Caller {

	}

	@RpcContract(name = "Bank")
	public interface Bank {

		void transfer(String from, String to);

	}

	@RpcService
	@RestController
	@EnableAutoConfiguration
	@Import(Json.class)
	static class BankController implements Bank {

		@Override
		@PostMapping("/transfer")
		public void transfer(@RequestParam String from, @RequestParam String to) {
		}

	}

	static class Json {

		@Bean
		JsonMapperBuilderCustomizer naming() {
			return (builder) -> builder.propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE);
		}

	}

}
