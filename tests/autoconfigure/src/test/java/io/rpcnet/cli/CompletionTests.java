package io.rpcnet.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

/**
 * Tests for {@link Completion}, and for its scripts in interactive shells.
 */
class CompletionTests {

	private static final String CATALOG = """
			{"contracts": [{"name": "shop.Stock", "methods": [{"name": "count"}, {"name": "watch"}]},
			{"name": "rpcnet.Health"}, {"name": "$(reboot)"}], "forwarded": ["shop.Till"]}""";

	private static final String MEMBERS = """
			{"members": [{"id": "1", "label": "worker-1"}, {"id": "2", "label": "twin"}, {"id": "3", "label": "twin"},
			{"id": "4", "label": "two words"}]}""";

	private final StubCluster cluster = new StubCluster(
			(route, argument) -> route.startsWith("rpcnet.Catalog") ? CATALOG : MEMBERS);

	private final String options = String.join(" ", this.cluster.arguments("--timeout=1m"));

	@TempDir
	private Path directory;

	@AfterEach
	void stop() {
		this.cluster.close();
	}

	@ParameterizedTest
	@CsvSource(quoteCharacter = '`', ignoreLeadingAndTrailingWhitespace = false,
			value = { "d,describe drain", "help b,bench", "completion ,bash zsh", "drain --w,--wait", "call --w,``",
					"--ca ,:files", "call ,shop.Stock. shop.Till.", "describe r,rpcnet.Health",
					"-H 'a: b c' bench 'shop.Stock.,shop.Stock.count shop.Stock.watch", "call shop.Stock.count ,``",
					"drain ,2 3 4 worker-1", "call --node=w,worker-1", "--unknown ,``" })
	void completesTheLastWord(String typed, String candidates) {
		assertThat(String.join(" ", Completion.complete("rpcnet " + this.options + " " + typed))).isEqualTo(candidates);
	}

	@Test
	void worksInBash() throws Exception {
		assertCompletesIn("bash", "bash --norc -i <keys", "");
	}

	@Test
	@Tag("slow")
	void worksInZsh() throws Exception {
		// The line editor of zsh needs a terminal
		assertCompletesIn("zsh", """
				zmodload zsh/zpty
				zpty shell zsh -f -i
				zpty -r shell prompt '?*'
				zpty -w shell "$(<keys)"
				zpty -r shell""", "autoload compinit; compinit -u -D; ");
	}

	private void assertCompletesIn(String shell, String driver, String setup) throws Exception {
		assumeThat(Stream.of(System.getenv("PATH").split(":"))).as(shell + " is installed")
			.anyMatch((entry) -> Files.isExecutable(Path.of(entry, shell)));
		installCommand();
		Files.writeString(this.directory.resolve("script"), CommandRun.of("completion", shell).out());
		Files.writeString(this.directory.resolve("keys"), """
				%s. ./script
				./rpcnet %s call shop.S\tc\t--node=w\t--ca scr\t
				exit
				""".formatted(setup, this.options));
		ProcessBuilder builder = new ProcessBuilder(shell, "-c", driver).directory(this.directory.toFile())
			.redirectErrorStream(true)
			.redirectOutput(this.directory.resolve("terminal").toFile());
		builder.environment().put("HOME", this.directory.toString());
		Process process = builder.start();
		try {
			assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
		}
		finally {
			process.destroyForcibly();
		}
		assertThat(this.directory.resolve("ran")).as(Files.readString(this.directory.resolve("terminal")))
			.hasContent(this.options + " call shop.Stock.count --node=worker-1 --ca script");
	}

	/** Write a command that completes like the real one, but only records other runs. */
	private void installCommand() throws Exception {
		Path command = Files.writeString(this.directory.resolve("rpcnet"), """
				#!/bin/sh
				[ "$1" = __complete ] || exec echo "$@" >ran
				exec '%s/bin/java' -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp '%s' io.rpcnet.cli.RpcNetCommand "$@"
				""".formatted(System.getProperty("java.home"), System.getProperty("java.class.path")));
		assertThat(command.toFile().setExecutable(true)).isTrue();
	}

}
