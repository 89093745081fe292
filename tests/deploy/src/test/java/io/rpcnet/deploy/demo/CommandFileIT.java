package io.rpcnet.deploy.demo;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.rpcnet.deploy.support.KeptCluster;
import io.rpcnet.deploy.support.Programs;
import io.rpcnet.deploy.support.SampleJars;
import io.rpcnet.deploy.support.Script;
import io.rpcnet.deploy.support.Script.Result;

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
		return Script.run(environment(), COMMAND, arguments);
	}

	private Map<String, String> environment() {
		return Map.of("JAVA_HOME", System.getProperty("java.home"), "XDG_CACHE_HOME",
				this.directory.resolve("cache").toString(), "RPCNET_DEV_DIRECTORY",
				KeptCluster.certificates(this.directory).toString());
	}

	@Test
	@Tag("slow")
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
			Path name = Files.writeString(this.directory.resolve("name"), "text.WordCount\r\n",
					StandardCharsets.UTF_16);
			assertThat(run("call", "rpcnet.Catalog.contract", "-d", "@" + name, "--timeout", "1m").out())
				.contains("\"name\":\"text.WordCount\"");
			assertThat(runInProject(
					"\"$JAVA_HOME/bin/java\" -XX:TieredStopAtLevel=1 -Djarmode=rpcnet -jar %s describe --timeout 1m"
						.formatted(SampleJars.in(Path.of("../..").toAbsolutePath(), "worker"))))
				.contains("text.WordCount");
			assertThat(commandsOfTheReadme()).satisfiesExactly(
					(list) -> assertThat(runInProject(list)).contains("director-1", "worker-1"),
					(describe) -> assertThat(runInProject(describe)).contains("count("),
					(call) -> assertThat(runInProject(call)).contains("\"tea\"", "\"for\"", "\"two\""));
		}
	}

	private static List<String> commandsOfTheReadme() throws IOException {
		return Files.readAllLines(Path.of("../../README.md"))
			.stream()
			.filter((line) -> line.startsWith("rpcnet-cli/target/rpcnet"))
			.toList();
	}

	private String runInProject(String command) throws Exception {
		Result result = Script.run(environment(), "/bin/sh", "-c", "cd ../.. && " + command);
		assertThat(result.status()).as(result.err()).isZero();
		return result.out();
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
	void containsTheLicensesOfItsLibraries() throws IOException {
		try (ZipFile file = new ZipFile(COMMAND)) {
			// Spring's files have other cases and extensions in later versions
			assertThat(file.stream().map((entry) -> entry.getName().toLowerCase(Locale.ROOT).replace(".txt", "")))
				.contains("licenses/spring-boot/meta-inf/notice", "licenses/spring-core/meta-inf/license",
						"licenses/jackson-core/meta-inf/notice", "licenses/snakeyaml/license");
		}
	}

	@Test
	void isCleanForShellcheck() throws Exception {
		assumeThat(Programs.isInstalled("shellcheck")).as("shellcheck is installed").isTrue();
		assertThat(Script
			.result(new ProcessBuilder("shellcheck", "--shell=sh", "../../rpcnet-cli/src/main/shell/rpcnet").start()))
			.isEqualTo(new Result(0, "", ""));
	}

}
