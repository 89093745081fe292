package io.rpcnet.docs.rest;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.web.client.HttpClientErrorException;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.docs.rest.Prices.Price;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the service that the guide moves from REST.
 */
@Tag("whole")
@Tag("whole")
class MovedFromRestTests {

	@RegisterExtension
	private static final NodesExtension servers = NodesExtension.standalone().webServer();

	private static ConfigurableApplicationContext before;

	private static ConfigurableApplicationContext both;

	@RegisterExtension
	private final NodesExtension callers = NodesExtension.standalone();

	@BeforeAll
	static void start() {
		before = servers.start(Before.class);
		both = servers.start(Both.class);
	}

	@Test
	void answersAreEqual() {
		try (ConfigurableApplicationContext old = overHttp(before);
				ConfigurableApplicationContext http = overHttp(both);
				ConfigurableApplicationContext rpc = overRpc()) {
			assertThat(old.getBean(Prices.class).priceOf("tea")).isEqualTo(new Price("tea", 350))
				.isEqualTo(http.getBean(Prices.class).priceOf("tea"))
				.isEqualTo(rpc.getBean(Prices.class).priceOf("tea"));
		}
	}

	@Test
	void failuresAreEqual() {
		try (ConfigurableApplicationContext old = overHttp(before);
				ConfigurableApplicationContext http = overHttp(both);
				ConfigurableApplicationContext rpc = overRpc()) {
			assertThatExceptionOfType(HttpClientErrorException.NotFound.class)
				.isThrownBy(() -> old.getBean(Prices.class).priceOf("gold"));
			assertThatExceptionOfType(HttpClientErrorException.NotFound.class)
				.isThrownBy(() -> http.getBean(Prices.class).priceOf("gold"));
			assertThatExceptionOfType(RpcException.class).isThrownBy(() -> rpc.getBean(Prices.class).priceOf("gold"))
				.satisfies((ex) -> assertThat(ex.status()).isEqualTo(RpcStatus.NOT_FOUND));
		}
	}

	private ConfigurableApplicationContext overHttp(ConfigurableApplicationContext server) {
		return this.callers.start(Caller.class, "--prices.over=http",
				"--prices.url=http://127.0.0.1:" + server.getEnvironment().getProperty("local.server.port"));
	}

	private ConfigurableApplicationContext overRpc() {
		return this.callers.start(Caller.class, "--rpcnet.client.contracts.[shop.Prices].addresses=127.0.0.1:"
				+ both.getEnvironment().getProperty("local.rpcnet.server.port"));
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(PriceController.class)
	static class Before {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import({ PriceService.class, PriceResource.class })
	static class Both {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(PriceClients.class)
	static class Caller {

	}

}
