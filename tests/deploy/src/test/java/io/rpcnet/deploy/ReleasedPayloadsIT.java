package io.rpcnet.deploy;

import java.io.File;
import java.nio.file.Path;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.data.domain.Page;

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
		SampleJars.extractLibraries(ReleasedSamples.build(ReleasedSamples.LATEST), this.directory.resolve("old"));
		SampleJars.extractLibraries(Path.of("../.."), this.directory.resolve("new"));
		run(writer, "write");
		run(reader, "read");
		assertThat(this.directory).isDirectoryContaining("glob:**/pageValue.cbor")
			.isDirectoryContaining("glob:**/pageValue.json");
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
