package io.rpcnet.deploy.released;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.data.domain.Page;
import org.springframework.test.util.ReflectionTestUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.rpcnet.deploy.support.SampleJars;
import io.rpcnet.deploy.support.Script;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the released and the current library read each other's payloads.
 */
@Tag("released")
class ReleasedPayloadsIT {

	@TempDir
	private Path directory;

	@ParameterizedTest
	@CsvSource({ "old, new", "new, old" })
	void eachSupportedTypeArrivesUnchanged(String writer, String reader) throws Exception {
		SampleJars.extractLibraries(ReleasedSamples.build(), this.directory.resolve("old"));
		SampleJars.extractLibraries(Path.of("../.."), this.directory.resolve("new"));
		run(writer, "write");
		run(reader, "read");
		assertThat(this.directory).isDirectoryContaining("glob:**/pageValue.cbor")
			.isDirectoryContaining("glob:**/pageValue.json");
		if (writer.equals("old")) {
			// The test module is a dependency only in the profile of this suite
			Object result = ReflectionTestUtils.invokeMethod(Class.forName("io.rpcnet.test.ContractComparison"),
					"compare", contract("write"), contract("read"));
			assertThat(result).as("the contract check").hasFieldOrPropertyWithValue("breaking", List.of());
		}
	}

	private Map<String, JsonNode> contract(String mode) {
		return Map.of("Exchange", JsonMapper.shared().readTree(this.directory.resolve(mode + "-contract.json")));
	}

	private void run(String version, String mode) throws Exception {
		String classpath = String.join(File.pathSeparator, "target/test-classes",
				this.directory.resolve(version).resolve("*").toString(),
				Path.of(Page.class.getProtectionDomain().getCodeSource().getLocation().toURI()).toString());
		Script.Result result = Script
			.result(new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
					"-Duser.timezone=Europe/Berlin", "-cp", classpath, PayloadProgram.class.getName(), mode,
					this.directory.toString())
				.start());
		assertThat(result.status()).as("%s", result).isZero();
	}

}
