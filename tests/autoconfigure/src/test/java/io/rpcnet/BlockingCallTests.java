package io.rpcnet;

import java.util.Map;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

import io.rpcnet.client.ImportRpcClients;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link BlockingCalls}, with a handler that blocks the event loop. */
class BlockingCallTests {

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withFixedMembership();

	private static ConfigurableApplicationContext application;

	@BeforeAll
	static void start() {
		application = nodes.start(Application.class, "--rpcnet.client.wait-for-worker=1m",
				"--rpcnet.client.timeout=1m");
		nodes.join("self", application, Map.of(), "Sleeper");
	}

	@Test
	void handlerThatBlocksTheEventLoopIsDetected() {
		StepVerifier.create(remote().sleepOnTheEventLoop())
			.expectErrorMatches((ex) -> ((RpcException) ex).status() == RpcStatus.INTERNAL)
			.verify(SOON);
		assertThat(BlockingCalls.drain()).singleElement()
			.asString()
			.startsWith("rpcnet-io")
			.contains("java.lang.Thread.sleep", "SleeperService.sleep");
	}

	@Test
	void handlerThatReturnsAPlainValueMayBlock() {
		assertThat(remote().sleep()).isEqualTo("slept");
		assertThat(BlockingCalls.drain()).isEmpty();
	}

	private static Sleeper remote() {
		return application.getBean("rpcClient:" + Sleeper.class.getName(), Sleeper.class);
	}

	@RpcContract(name = "Sleeper")
	interface Sleeper {

		Mono<String> sleepOnTheEventLoop();

		String sleep();

	}

	@RpcService
	static class SleeperService implements Sleeper {

		@Override
		public Mono<String> sleepOnTheEventLoop() {
			return Mono.fromCallable(this::sleep);
		}

		@Override
		public String sleep() {
			try {
				Thread.sleep(1);
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
			}
			return "slept";
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@ImportRpcClients(types = Sleeper.class)
	@Import(SleeperService.class)
	static class Application {

	}

}
