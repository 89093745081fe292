package io.rpcnet.deploy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Map;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.rpcnet.deploy.support.Programs;
import io.rpcnet.deploy.support.Script;
import io.rpcnet.deploy.support.Script.Result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests for {@code tests/all} and {@code tests/one}, in a project whose {@code mvnw} only
 * prints a result.
 */
class TestScriptsIT {

	private static final String PASSED = "echo '[INFO] Tests run: 3, Failures: 0, Errors: 0, Skipped: 0'";

	private static final Duration SOON = Duration.ofMinutes(1);

	@TempDir
	private Path project;

	private String all;

	private String one;

	@BeforeEach
	void copyScripts() throws IOException {
		Path tests = Files.createDirectory(this.project.resolve("tests"));
		this.all = Files.copy(Path.of("../all"), tests.resolve("all"), StandardCopyOption.COPY_ATTRIBUTES).toString();
		this.one = Files.copy(Path.of("../one"), tests.resolve("one"), StandardCopyOption.COPY_ATTRIBUTES).toString();
		Files.createFile(Files.createDirectories(this.project.resolve("core/src/test/java")).resolve("ATests.java"));
	}

	@ParameterizedTest
	@CsvSource({ "3, 0, 0, 0, passed", "3, 0, 0, 1, failed", "0, 0, 0, 0, failed", "3, 1, 0, 0, failed",
			"3, 0, 1, 0, failed" })
	void suitePassesOnlyIfTestsRanAndNoneFailed(int ran, int failures, int errors, int status, String verdict)
			throws Exception {
		maven("echo '[INFO] Tests run: %d, Failures: %d, Errors: %d, Skipped: 0'; exit %d".formatted(ran, failures,
				errors, status));
		Result result = Script.run(this.all, "soak");
		assertThat(result.out()).containsPattern("soak +" + verdict + " .* tests/target/soak.log");
		assertThat(result.status()).isEqualTo("passed".equals(verdict) ? 0 : 1);
	}

	@Test
	void suitesRunThroughASymbolicLink(@TempDir Path elsewhere) throws Exception {
		maven(PASSED);
		Path link = Files.createSymbolicLink(elsewhere.resolve("all"), Path.of(this.all));
		assertThat(Script.run(link.toString(), "soak").status()).isZero();
	}

	@Test
	void wrongJava25HomeIsRejected() throws Exception {
		assertThat(Script.run(Map.of("JAVA25_HOME", this.project.toString()), this.all, "jdk25").err())
			.contains("JAVA25_HOME is not a JDK 25");
	}

	@Test
	void signalStopsTheRunningSuiteAndNamesIt() throws Exception {
		maven("echo $$ >starting; mv starting pid; exec sleep 600");
		Process script = Script.start(Map.of(), this.all, "soak");
		Path pid = this.project.resolve("pid");
		await().atMost(SOON).until(() -> Files.exists(pid));
		ProcessHandle maven = ProcessHandle.of(Long.parseLong(Files.readString(pid).strip())).orElseThrow();
		script.toHandle().destroy();
		assertThat(Script.result(script).err()).contains("interrupted in soak (tests/target/soak.log)");
		assertThat(maven.onExit()).succeedsWithin(SOON);
	}

	@Test
	void oneTestRunsInItsModule() throws Exception {
		maven("echo \"$@\"; " + PASSED);
		Result result = Script.run(this.one, "ATests#works");
		assertThat(result.out()).contains("-Pwhole -pl core -am -Dtest=ATests#works test");
		assertThat(result.status()).isZero();
	}

	@ParameterizedTest
	@CsvSource({ "BTests, there is no class", "ATests#typo, no test matches" })
	void oneTestFailsIfNothingHasThatName(String name, String message) throws Exception {
		maven("echo BUILD SUCCESS");
		Result result = Script.run(this.one, name);
		assertThat(result.err()).contains(message);
		assertThat(result.status()).isEqualTo(2);
	}

	@Test
	void scriptsAreCleanForShellcheck() throws Exception {
		assumeThat(Programs.isInstalled("shellcheck")).as("shellcheck is installed").isTrue();
		assertThat(Script.run("/usr/bin/env", "shellcheck", this.all, this.one)).isEqualTo(new Result(0, "", ""));
	}

	private void maven(String commands) throws IOException {
		Path wrapper = Files.writeString(this.project.resolve("mvnw"), "#!/bin/sh\n" + commands + "\n");
		assertThat(wrapper.toFile().setExecutable(true)).isTrue();
	}

}
