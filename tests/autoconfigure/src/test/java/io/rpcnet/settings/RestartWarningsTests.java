package io.rpcnet.settings;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a restart of the context does not repeat startup warnings.
 */
@ExtendWith(OutputCaptureExtension.class)
class RestartWarningsTests {

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withGossip();

	@Test
	void restartLogsNeitherIgnoredNorReportedWarnings(CapturedOutput output) {
		this.nodes.start(Worker.class, "--rpcnet.warnings.ignore=plaintext", "--rpcnet.lifecycle.drain-timeout=1h")
			.restart();
		assertThat(output).doesNotContain("[plaintext]").containsOnlyOnce("[shutdown-timeout]");
	}

	@RpcContract(name = "restart.Stock")
	interface Stock {

		int count();

	}

	@RpcService
	@EnableAutoConfiguration
	static class Worker implements Stock {

		@Override
		public int count() {
			return 1;
		}

	}

}
