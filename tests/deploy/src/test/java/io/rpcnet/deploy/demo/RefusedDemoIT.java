package io.rpcnet.deploy.demo;

import java.nio.file.Files;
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
	void encodingThatJavaDoesNotKnowIsRejectedWithExamples() throws Exception {
		Path file = Files.createFile(this.directory.resolve("file"));
		Result result = demo("--encoding", "ansi", file.toString());
		assertThat(result.status()).isEqualTo(2);
		assertThat(result.err()).contains("Java does not support the encoding 'ansi'", "windows-1252", "UTF-16LE");
		assertThat(demo("--encoding").err()).contains("--encoding needs a name");
	}

	private Result demo(String... arguments) throws Exception {
		return Script.run(KeptCluster.environment(this.directory), KeptCluster.DEMO.toString(), arguments);
	}

}
