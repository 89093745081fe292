package io.rpcnet.client;

import java.time.Duration;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import reactor.core.publisher.Mono;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/** Tests for calls that beans make while they are created. */
class EarlyCallsTests {

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withGossip();

	private static ConfigurableApplicationContext application;

	@BeforeAll
	static void start() {
		application = nodes.start(Application.class, "--rpcnet.client.wait-for-worker=1m",
				"--rpcnet.client.timeout=1m");
	}

	@Test
	void duringStartupThisApplicationServesItsOwnCalls() {
		assertThat(application.getBean(Caller.class).answer.block(Duration.ofMinutes(1))).isEqualTo("later");
	}

	@ParameterizedTest
	@ValueSource(strings = { "--rpcnet.client.wait-for-worker=10ms", "--rpcnet.client.timeout=500ms" })
	void callThatBlocksTheStartOfItsOwnServiceSaysSo(String limit) {
		assertThatException().isThrownBy(() -> nodes.start(BlockingApplication.class, limit))
			.havingCause()
			.havingCause()
			.withMessageContaining("has the service itself, but its RPC listener has not started yet")
			.withMessageNotContaining("Start a node");
	}

	@EnableAutoConfiguration
	@Import(GreeterService.class)
	static class BlockingApplication {

		BlockingApplication(@RpcClient Greeter greeter) {
			greeter.greetLater().block();
		}

	}

	@RpcContract(name = "early.Greeter")
	interface Greeter {

		Mono<String> greetLater();

	}

	@RpcService
	static class GreeterService implements Greeter {

		@Override
		public Mono<String> greetLater() {
			return Mono.just("later");
		}

	}

	static class Caller {

		private final Mono<String> answer;

		Caller(@RpcClient Greeter greeter) {
			this.answer = Mono.fromFuture(greeter.greetLater().toFuture());
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@ImportRpcClients(types = Greeter.class)
	@Import({ GreeterService.class, Caller.class })
	static class Application {

	}

}
