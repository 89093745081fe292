package io.rpcnet.internal.injection;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.client.RpcClient;
import io.rpcnet.client.RpcClientFactory;
import io.rpcnet.client.RpcClientInterceptor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests for {@link ClientCycleFailureAnalyzer}.
 */
@ExtendWith(OutputCaptureExtension.class)
class ClientCycleFailureAnalyzerTests {

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withGossip();

	@Test
	void cycleThroughAClientSuggestsLazy(CapturedOutput output) {
		assertThatException().isThrownBy(() -> this.nodes.start(EagerClient.class));
		assertThat(output).contains("rpcClientFactory -> auditing", "Add @Lazy");
	}

	@Test
	void lazyBreaksTheCycle() {
		assertThat(this.nodes.start(LazyClient.class).getBean(RpcClientFactory.class).create(Audit.class)).isNotNull();
	}

	@Test
	void otherCyclesAreLeftToSpringBoot(CapturedOutput output) {
		assertThatException().isThrownBy(() -> this.nodes.start(Selfish.class));
		assertThat(output).contains("form a cycle").doesNotContain("Add @Lazy");
	}

	@RpcContract(name = "cycle.Audit")
	interface Audit {

		void add(String event);

	}

	@EnableAutoConfiguration
	static class EagerClient {

		@Bean
		RpcClientInterceptor auditing(@RpcClient Audit audit) {
			return (call, chain) -> chain.proceed(call.context());
		}

	}

	@EnableAutoConfiguration
	static class LazyClient {

		@Bean
		RpcClientInterceptor auditing(@Lazy @RpcClient Audit audit) {
			return (call, chain) -> chain.proceed(call.context());
		}

	}

	record Selfish(Selfish self) {
	}

}
