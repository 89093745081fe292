package io.rpcnet.sample.director;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;
import reactor.core.publisher.Flux;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.client.RpcClient;
import io.rpcnet.sample.director.text.Progress;
import io.rpcnet.sample.director.text.Result;
import io.rpcnet.sample.director.text.Share;
import io.rpcnet.sample.director.text.Word;
import io.rpcnet.test.AutoConfigureRpcTest;
import io.rpcnet.test.WithRpcCaller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Calls the director as a client does. The application also has the worker's service, so
 * it is a peer here.
 */
@Tag("slow")
@SpringBootTest(properties = { "rpcnet.node.label=d-#{1+1}", "rpcnet.node.role=peer" })
@AutoConfigureRpcTest
@ImportRpcClients(types = Analyzer.class)
@Import(SampleClusterTests.Worker.class)
class SampleDirectorApplicationTests {

	private static final Duration TIMEOUT = Duration.ofMinutes(1);

	private static final byte[] DOCUMENT = "any text".getBytes(StandardCharsets.UTF_8);

	@RpcClient
	private Analyzer analyzer;

	@Test
	@WithRpcCaller(permissions = "text:analyze")
	void documentIsCountedByWorkers() {
		Progress last = this.analyzer.analyze(Flux.just(DOCUMENT)).blockLast(TIMEOUT);
		assertThat(last.result()).isEqualTo(new Result(4, 2, List.of(new Word("stub", 3), new Word("word", 1))));
		assertThat(last.workers()).containsEntry("test-worker", new Share(1, DOCUMENT.length));
	}

	@Test
	@WithRpcCaller(permissions = "text:analyze")
	void labelIsTextAndNoExpression() {
		assertThat(this.analyzer.workers(null).block(TIMEOUT).director()).isEqualTo("d-#{1+1}");
	}

	@Test
	@WithRpcCaller(permissions = "compute:execute")
	void callerWithoutThePermissionIsRejected() {
		assertThatExceptionOfType(RpcException.class)
			.isThrownBy(() -> this.analyzer.analyze(Flux.just(DOCUMENT)).blockLast(TIMEOUT))
			.satisfies((ex) -> assertThat(ex.status()).isEqualTo(RpcStatus.PERMISSION_DENIED));
	}

}
