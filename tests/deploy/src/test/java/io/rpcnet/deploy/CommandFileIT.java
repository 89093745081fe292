package io.rpcnet.deploy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.rpcnet.deploy.Script.Result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

/**
 * Runs the file {@code rpcnet} as users do, without an option while a demo runs.
 */
class CommandFileIT {

	private static final String COMMAND = Path.of("../../rpcnet-cli/target/rpcnet")
		.toAbsolutePath()
		.normalize()
		.toString();

	@TempDir
	private Path directory;

	private Result run(String... arguments) throws Exception {
		return Script.run(Map.of("JAVA_HOME", System.getProperty("java.home"), "XDG_CACHE_HOME",
				this.directory.resolve("cache").toString(), "RPCNET_DEV_DIRECTORY",
				KeptCluster.certificates(this.directory).toString()), COMMAND, arguments);
	}

	@Test
	@Tag("whole")
	@SuppressWarnings("try")
	void findsTheDemoAndStartsFasterAfterwards() throws Exception {
		try (KeptCluster cluster = KeptCluster.start(this.directory, new byte[0], "--workers", "1")) {
			Result called = run("call", "text.WordCount.count", "Tea, tea", "--timeout", "60");
			assertThat(called.out()).as(called.err())
				.isEqualTo("{\"worker\":\"worker-1\",\"words\":[\"tea\"],\"counts\":[2]}\n");
			Awaitility.await().atMost(Duration.ofMinutes(1)).until(this::hasArchive);
			assertThat(run("--timeout", "60")).satisfies((listed) -> {
				assertThat(listed.out()).contains("director-1  director  UP", "worker-1    worker    UP");
				assertThat(listed.err()).isEmpty();
			});
		}
	}

	private boolean hasArchive() throws IOException {
		try (Stream<Path> files = Files.walk(this.directory.resolve("cache"))) {
			return files.anyMatch((file) -> file.toString().endsWith("rpcnet.jsa"));
		}
	}

	@Test
	void wrongUsageHasItsStatus() throws Exception {
		assertThat(run("fly")).isEqualTo(new Result(2, "", "rpcnet: unknown command 'fly' (see rpcnet --help)\n"));
	}

	@Test
	void isCleanForShellcheck() throws Exception {
		assumeThat(Programs.isInstalled("shellcheck")).as("shellcheck is installed").isTrue();
		assertThat(Script
			.result(new ProcessBuilder("shellcheck", "--shell=sh", "../../rpcnet-cli/src/main/shell/rpcnet").start()))
			.isEqualTo(new Result(0, "", ""));
	}

}
