package io.rpcnet.cli;

import java.io.ByteArrayOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.rpcnet.internal.cli.terminal.CommandLine;
import io.rpcnet.internal.cli.terminal.Durations;
import io.rpcnet.internal.cli.terminal.Option;
import io.rpcnet.internal.cli.terminal.StandardOutput;
import io.rpcnet.internal.cli.terminal.Terminal;
import io.rpcnet.internal.cli.terminal.UsageException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assumptions.assumeThat;

/**
 * Tests for the options and commands that need no node.
 */
class CommandLineTests {

	@ParameterizedTest
	@CsvSource({ "5, PT5S", "5s, PT5S", "500ms, PT0.5S", "1.5, PT1.5S", "2m, PT2M", "1h, PT1H", "PT1M30S, PT1M30S" })
	void parsesDurations(String text, Duration expected) {
		assertThat(Durations.parse("--timeout", text)).isEqualTo(expected);
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "0", "0.1ms", "1us", "1.2.3", "-5s", "5x", "s", "1h30", "1,5s", "999999999h" })
	void rejectsOtherDurations(String text) {
		assertThatExceptionOfType(UsageException.class).isThrownBy(() -> Durations.parse("--timeout", text))
			.withMessageContaining("such as 500ms");
	}

	@Test
	void eachCommandHasHelp() {
		assertThat(CommandLine.COMMANDS).allSatisfy(
				(command) -> assertThat(CommandRun.of("help", command)).isEqualTo(CommandRun.of(command, "--help"))
					.extracting(CommandRun::out)
					.asString()
					.startsWith("Usage: rpcnet"));
		assertThat(CommandRun.of("help", "fly").status()).isEqualTo(2);
	}

	@Test
	void helpDescribesEachCommonOption() {
		assertThat(Option.values()).filteredOn((option) -> option.commands().isEmpty())
			.allSatisfy((option) -> assertThat(CommandRun.of("help").out()).contains(option.names()));
	}

	@Test
	void versionIsNotMistakenForThatOfAContract() {
		assertThat(CommandRun.of("--version").out()).startsWith("rpcnet ");
		assertThat(CommandRun.of("call", "a.b", "--version", "2").err()).contains("--contract-version");
	}

	@ParameterizedTest
	@CsvSource({ "s3cret, NAME: VALUE", "a b: s3cret, NAME: VALUE", "message/x.rpcnet.caller.v0: s3cret, reserves",
			"first: s3cret, twice" })
	void rejectsInvalidMetadataWithoutQuotingItsValue(String header, String message) {
		assertThat(CommandRun.of("call", "a.b", "-H", "first: 1", "-H", header).err()).contains(message)
			.doesNotContain("s3cret");
	}

	@Test
	void whenDiskIsFullThenCommandFails() throws IOException {
		assumeThat(Path.of("/dev/full")).exists();
		try (OutputStream full = new FileOutputStream("/dev/full")) {
			assertThat(printHelpTo(full))
				.extracting(CommandRun::status, (run) -> run.err().contains("cannot be written"))
				.containsExactly(1, true);
		}
	}

	@Test
	void whenPipeIsClosedThenCommandEndsQuietly() throws IOException {
		Pipe pipe = Pipe.open();
		pipe.source().close();
		try (OutputStream closed = Channels.newOutputStream(pipe.sink())) {
			assertThat(printHelpTo(closed)).isEqualTo(new CommandRun(0, "", ""));
		}
	}

	private static CommandRun printHelpTo(OutputStream out) {
		ByteArrayOutputStream err = new ByteArrayOutputStream();
		Terminal terminal = new Terminal(InputStream.nullInputStream(), new PrintStream(new StandardOutput(out)),
				new PrintStream(err));
		return new CommandRun(new RpcNetCommand(terminal).run(List.of("help")), "", err.toString());
	}

}
