package io.rpcnet.deploy.released;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.rpcnet.deploy.support.SampleJars;
import io.rpcnet.deploy.support.Script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests a released caller with a server that has overloads and listed errors.
 */
@Tag("released")
class ReleasedContractsIT {

	private static final Duration TIMEOUT = Duration.ofMinutes(3);

	@TempDir
	private Path directory;

	@Test
	void callerReachesThePlainNameAndReceivesABusinessError() throws Exception {
		SampleJars.extractLibraries(ReleasedSamples.build(), this.directory.resolve("old"));
		SampleJars.extractLibraries(Path.of("../.."), this.directory.resolve("new"));
		Path log = this.directory.resolve("server.log");
		Process server = program("new", "serve").redirectOutput(log.toFile()).start();
		try {
			await().atMost(TIMEOUT).untilAsserted(() -> assertThat(log).content().contains(ContractProgram.ADDRESS));
			String address = Files.readString(log).split(ContractProgram.ADDRESS)[1].lines().findFirst().orElseThrow();
			assertThat(Script.result(program("old", "call", address).start()).out()).contains("result: one",
					"error: [INVALID_ARGUMENT, blocked, true, The number is blocked.]");
		}
		finally {
			server.destroyForcibly().waitFor();
		}
	}

	private ProcessBuilder program(String version, String... arguments) {
		ProcessBuilder program = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
				"-cp", "target/test-classes" + File.pathSeparator + this.directory.resolve(version).resolve("*"),
				ContractProgram.class.getName());
		program.command().addAll(List.of(arguments));
		return program.redirectErrorStream(true);
	}

}
