package io.rpcnet;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.data.domain.Page;
import org.springframework.data.domain.Pageable;
import org.springframework.http.ResponseEntity;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.StdSerializer;

import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.client.RpcClientFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for the warnings at startup about payload types of web applications that cannot
 * be sent.
 */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class WebPayloadTests {

	private static ConfigurableApplicationContext start(Class<?> service) {
		return new SpringApplicationBuilder(Shop.class, service).web(WebApplicationType.NONE)
			.run("--rpcnet.server.address=127.0.0.1", "--rpcnet.server.port=0", "--rpcnet.server.ssl.enabled=false",
					"--rpcnet.client.ssl.enabled=false", "--rpcnet.cluster.enabled=false",
					"--rpcnet.warnings.ignore=hidden-field,lost-property",
					"--rpcnet.client.contracts.[shop.Stock].addresses=127.0.0.1:1");
	}

	@Test
	void warningsSayWhatToUseInstead(CapturedOutput output) {
		try (ConfigurableApplicationContext application = start(StockService.class)) {
			application.getBean(RpcClientFactory.class).create(Stock.class);
			assertThat(output)
				.contains("Calls to 'shop.Stock.price' will fail", "rpcnet.serialization.apply-modules-and-views")
				.doesNotContain("'shop.Stock.all'", "'shop.Stock.find'");
		}
	}

	@Test
	void responseToHttpIsRejected() {
		assertThatThrownBy(() -> start(WebService.class)).rootCause().hasMessageContaining("ResponseEntity");
	}

	@EnableAutoConfiguration
	@ImportRpcClients(types = Stock.class)
	static class Shop {

		@Bean
		JacksonModule money() {
			return new SimpleModule().addSerializer(new MoneySerializer());
		}

	}

	@RpcContract(name = "shop.Stock")
	interface Stock {

		Page<String> all();

		String find(Pageable page);

		Money price();

	}

	@RpcService
	static class StockService implements Stock {

		@Override
		public Page<String> all() {
			return Page.empty();
		}

		@Override
		public String find(Pageable page) {
			return "";
		}

		@Override
		public Money price() {
			return new Money(1);
		}

	}

	interface Web {

		ResponseEntity<String> find();

	}

	@RpcService
	static class WebService implements Web {

		@Override
		public ResponseEntity<String> find() {
			return ResponseEntity.ok("");
		}

	}

	static final class Money {

		private final long cents;

		Money(long cents) {
			this.cents = cents;
		}

	}

	static final class MoneySerializer extends StdSerializer<Money> {

		MoneySerializer() {
			super(Money.class);
		}

		@Override
		public void serialize(Money value, JsonGenerator generator, SerializationContext context) {
			generator.writeNumber(value.cents);
		}

	}

}
