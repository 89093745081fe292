package io.rpcnet.deploy.released;

import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

import io.rpcnet.deploy.support.KeptCluster;
import io.rpcnet.deploy.support.SampleJars;
import io.rpcnet.deploy.support.Script;
import io.rpcnet.deploy.support.Script.Result;
import io.rpcnet.deploy.support.UpdatedNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the samples of the released commit, without recompiling them, with the current
 * library: {@code ./mvnw -Preleased verify}.
 */
@Tag("released")
class ReleasedProgramsIT {

	private static final String CLASSES = "BOOT-INF/classes";

	@TempDir
	private Path directory;

	@Test
	void releasedSamplesCountWordsAndGetTheWarningForUnknownProperties() throws Exception {
		repackage("worker");
		repackage("director");
		Path text = Files.writeString(this.directory.resolve("text.txt"), "tea for two and two for tea");
		try (UpdatedNode director = new UpdatedNode("director-1", this.directory);
				UpdatedNode worker = new UpdatedNode("worker-1", this.directory)) {
			director.update(this.directory, "released", director.gossip());
			worker.update(this.directory, "released", director.gossip());
			Result result = count(text, director.gossip());
			assertThat(result.out()).as(result.toString()).contains("\"distinct\":4");
		}
		assertThat(this.directory.resolve("worker-1.log")).content()
			.contains("'rpcnet.node.lable' does not exist and has no effect. Did you mean 'rpcnet.node.label'?");
	}

	/**
	 * Copy the current jar of a sample, and replace its classes with the released ones.
	 */
	private void repackage(String role) throws Exception {
		Path current = SampleJars.of(role);
		Path target = Files.createDirectories(this.directory.resolve("sample-" + role + "/target"));
		try (FileSystem released = FileSystems.newFileSystem(SampleJars.in(ReleasedSamples.build(), role));
				FileSystem copy = FileSystems
					.newFileSystem(Files.copy(current, target.resolve(current.getFileName())))) {
			FileSystemUtils.deleteRecursively(copy.getPath(CLASSES));
			FileSystemUtils.copyRecursively(released.getPath(CLASSES), copy.getPath(CLASSES));
			Files.writeString(copy.getPath(CLASSES, "application.properties"), "rpcnet.node.lable=typo");
		}
	}

	private Result count(Path text, String seed) throws Exception {
		List<String> command = new ArrayList<>(
				List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-jar",
						SampleJars.in(this.directory, "director").toString(), "--spring.profiles.active=dev,client",
						"--workers=1", "--json", text.toString()));
		command.addAll(UpdatedNode.membership(seed));
		ProcessBuilder builder = new ProcessBuilder(command);
		builder.environment().putAll(KeptCluster.environment(this.directory));
		return Script.result(builder.start());
	}

}
