package io.rpcnet.client;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcMethod;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the warning about a general timeout that limits a whole client stream.
 */
@ExtendWith(OutputCaptureExtension.class)
class UploadTimeoutWarningTests {

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withGossip();

	@Test
	void onlyAnUploadWithoutItsOwnTimeoutIsReported(CapturedOutput output) {
		this.nodes.start(Caller.class, "--rpcnet.client.timeout=30s").getBean(Videos.class);
		assertThat(output.getOut()).containsOnlyOnce("[upload-timeout:studio.Videos]")
			.contains("'rpcnet.client.timeout' limits the whole upload of 'studio.Videos.store' to 30 s");
	}

	@Test
	void defaultTimeoutIsNotReported(CapturedOutput output) {
		this.nodes.start(Caller.class, "--rpcnet.client.timeout=10s").getBean(Videos.class);
		assertThat(output).doesNotContain("upload-timeout");
	}

	@RpcContract(name = "studio.Videos")
	public interface Videos {

		Mono<Long> store(Flux<byte[]> chunks);

		@RpcMethod(timeout = "1h")
		Mono<Long> archive(Flux<byte[]> chunks);

		Flux<byte[]> convert(Flux<byte[]> chunks);

		Mono<Long> count();

	}

	@EnableAutoConfiguration
	@ImportRpcClients(types = Videos.class)
	static class Caller {

	}

}
