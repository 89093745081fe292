package io.rpcnet.deploy.released;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.data.domain.Page;

import io.rpcnet.deploy.drills.DrillAuthority;
import io.rpcnet.deploy.support.SampleJars;
import io.rpcnet.deploy.support.UpdatedNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests that released and current nodes exchange values in CBOR and JSON, directly and
 * through a director.
 */
@Tag("released")
class ReleasedValuesIT {

	private static final Duration TIMEOUT = Duration.ofMinutes(5);

	private static final String OUTCOMES = """
			> %1$s values: true
			> %1$s stream: true
			> %1$s file: [0, -1]
			> %1$s long: %2$s and %2$s
			> %1$s uuid: %3$s and %3$s
			> %1$s constant: INVALID_ARGUMENT
			> %1$s default: OTHER
			> %1$s page: 3000
			""";

	@TempDir(cleanup = CleanupMode.ON_SUCCESS)
	private Path directory;

	private DrillAuthority authority;

	@BeforeEach
	void prepare() throws Exception {
		SampleJars.extractLibraries(ReleasedSamples.build(), this.directory.resolve("old"));
		SampleJars.extractLibraries(Path.of("../.."), this.directory.resolve("new"));
		this.authority = new DrillAuthority(this.directory);
	}

	@ParameterizedTest
	@CsvSource({ "old, new", "new, old" })
	void valuesArriveUnchanged(String calling, String called) throws Exception {
		String expected = OUTCOMES.formatted("cbor", "Long", ValuesProgram.ID)
				+ OUTCOMES.formatted("json", "Integer", ValuesProgram.ID);
		try (UpdatedNode worker = new UpdatedNode("worker", this.directory);
				UpdatedNode director = new UpdatedNode("director", this.directory);
				UpdatedNode caller = new UpdatedNode("caller", this.directory)) {
			List<String> members = UpdatedNode.membership(worker.gossip());
			start(worker, called, members);
			start(director, called, members, "--rpcnet.node.role=director", "--rpcnet.director.forward=store");
			for (UpdatedNode node : List.of(worker, director)) {
				await().atMost(TIMEOUT).until(() -> !node.isAlive() || log(node).contains("Started ValuesProgram"));
				assertThat(node.isAlive()).as(log(node)).isTrue();
			}
			start(caller, calling, List.of("--rpcnet.cluster.enabled=false"),
					"--rpcnet.client.contracts.store.addresses=%s --rpcnet.client.directors=%s".formatted(worker.rpc(),
							director.rpc()));
			await().atMost(TIMEOUT).until(() -> !caller.isAlive());
			assertThat(log(caller).lines().filter((line) -> line.startsWith("> "))).as(log(caller))
				.containsExactlyElementsOf(expected.repeat(2).lines().toList());
		}
	}

	private void start(UpdatedNode node, String version, List<String> membership, String... arguments)
			throws Exception {
		String classpath = String.join(File.pathSeparator, "target/test-classes",
				this.directory.resolve(version).resolve("*").toString(),
				Path.of(Page.class.getProtectionDomain().getCodeSource().getLocation().toURI()).toString());
		List<String> settings = new ArrayList<>(membership);
		settings.addAll(List.of(this.authority.node(node.label(), Duration.ofDays(90))));
		// The name excludes the configuration files of the samples
		settings.addAll(List.of("--spring.config.name=values", "--rpcnet.client.timeout=1m",
				"--rpcnet.client.wait-for-worker=1m"));
		node.startProgram(Stream
			.concat(Stream.of("-cp", classpath, ValuesProgram.class.getName(), node.label()), Stream.of(arguments))
			.toList(), settings);
	}

	private String log(UpdatedNode node) throws Exception {
		return Files.readString(this.directory.resolve(node.label() + ".log"));
	}

}
