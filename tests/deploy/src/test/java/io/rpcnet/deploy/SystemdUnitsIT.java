package io.rpcnet.deploy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.rpcnet.deploy.support.Script;
import io.rpcnet.deploy.support.Script.Result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

/**
 * Checks the units of {@code deploy/systemd} without running them, which
 * {@code deploy/systemd/try} does.
 */
class SystemdUnitsIT {

	private static final Path UNITS = Path.of("../../deploy/systemd");

	@TempDir
	private Path directory;

	@Test
	void systemdAcceptsAllUnits() throws Exception {
		List<String> command = new ArrayList<>(List.of("systemd-analyze", "verify", "--man=no"));
		try (Stream<Path> units = Files.list(UNITS)) {
			for (Path unit : units.filter((file) -> file.toString().matches(".*\\.(service|timer)")).toList()) {
				command.add(copy(unit).toString());
			}
		}
		assertThat(run(command)).isEqualTo(new Result(0, "", ""));
	}

	// This machine has neither the scripts nor Java where the units expect them
	private Path copy(Path unit) throws IOException {
		String text = Files.readString(unit)
			.replace("/usr/local/bin", Script.DIRECTORY.toString())
			.replace("/usr/bin/java", Path.of(System.getProperty("java.home"), "bin", "java").toString());
		return Files.writeString(this.directory.resolve(unit.getFileName()), text);
	}

	@ParameterizedTest
	@ValueSource(strings = { "rpcnet-director.service", "rpcnet-worker.service" })
	void nodeIsConfined(String unit) throws Exception {
		Result result = run(List.of("systemd-analyze", "security", "--offline=true", "--threshold=15", "--no-pager",
				UNITS.resolve(unit).toRealPath().toString()));
		assertThat(result.status()).as(result.toString()).isZero();
	}

	@Test
	void directorAndWorkerDifferInTheirNameOnly() throws Exception {
		assertThat(settings("director").replace("director", "worker")).isEqualTo(settings("worker"));
	}

	private static String settings(String role) throws IOException {
		return Files.readString(UNITS.resolve("rpcnet-" + role + ".service")).replaceAll("(?m)^#.*\n", "");
	}

	private static Result run(List<String> command) throws Exception {
		boolean installed = new ProcessBuilder("sh", "-c", "command -v systemd-analyze").start().waitFor() == 0;
		assumeThat(installed).as("systemd-analyze is on the PATH").isTrue();
		return Script.result(new ProcessBuilder(command).start());
	}

}
