package io.rpcnet.fuzz;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Takes the inputs that fuzzing begins with, and those that once found something.
 */
@Tag("slow")
class CorpusTests {

	@TempDir
	private Path directory;

	@Test
	void everyInputIsServedOrRejected() throws Exception {
		FuzzProcess process = FuzzProcess.start(this.directory,
				List.of("-XX:TieredStopAtLevel=1", Replay.class.getName()));
		assertThat(process.await(Duration.ofMinutes(10))).as(process.output()).isZero();
		assertThat(process.output()).contains("server-connection: ", "gossip: ");
	}

}
