package io.rpcnet.deploy.demo;

import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.rpcnet.deploy.support.KeptCluster;
import io.rpcnet.deploy.support.Script;
import io.rpcnet.deploy.support.Script.Result;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the demo with what it refuses before anything starts.
 */
class RefusedDemoIT {

	@TempDir
	private Path directory;

	@Test
	void missingFileIsRejected() throws Exception {
		assertThat(demo("--json", "missing")).isEqualTo(new Result(1, "", "demo: 'missing' does not exist\n"));
	}

	@Test
	void encodingWithoutANameIsRejected() throws Exception {
		assertThat(demo("--encoding").err()).contains("--encoding needs a name");
	}

	private Result demo(String... arguments) throws Exception {
		return Script.run(KeptCluster.environment(this.directory), KeptCluster.DEMO.toString(), arguments);
	}

}
