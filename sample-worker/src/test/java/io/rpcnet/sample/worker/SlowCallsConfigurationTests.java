package io.rpcnet.sample.worker;

import java.nio.charset.StandardCharsets;
import java.time.Duration;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.client.RpcClient;
import io.rpcnet.service.RpcServerInterceptor;
import io.rpcnet.test.AutoConfigureRpcTest;
import io.rpcnet.test.WithRpcCaller;

import static org.assertj.core.api.Assertions.assertThat;

@Tag("slow")
@SpringBootTest(properties = "sample.slow-share=1")
@AutoConfigureRpcTest
@ImportRpcClients(types = WordCount.class)
class SlowCallsConfigurationTests {

	private static final byte[] CHUNK = "tea".getBytes(StandardCharsets.UTF_8);

	@RpcClient
	private WordCount wordCount;

	@Test
	@WithRpcCaller(permissions = "compute:execute")
	void whenShareIsOneThenCallsAreDelayed() {
		this.wordCount.count(CHUNK); // The first call is slow even without a delay
		long start = System.nanoTime();
		assertThat(this.wordCount.count(CHUNK).words()).containsExactly("tea");
		assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(Duration.ofMillis(200));
	}

	@Test
	void whenShareIsNotSetThenThereIsNoInterceptor() {
		new ApplicationContextRunner().withUserConfiguration(SlowCallsConfiguration.class)
			.run((context) -> assertThat(context.getBeanProvider(RpcServerInterceptor.class).orderedStream())
				.isEmpty());
	}

}
