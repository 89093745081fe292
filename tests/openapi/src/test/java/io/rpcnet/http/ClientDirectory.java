package io.rpcnet.http;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A copy of {@code src/test/clients} in which programs run.
 *
 * @param path the directory
 * @param variables the environment variables of the programs
 */
record ClientDirectory(Path path, Map<String, String> variables) {

	/** Create the copy below {@code target}, and install its npm packages. */
	static ClientDirectory create(String name, Map<String, String> variables) throws IOException, InterruptedException {
		ClientDirectory directory = new ClientDirectory(Path.of("target", name).toAbsolutePath(), variables);
		FileSystemUtils.deleteRecursively(directory.path);
		FileSystemUtils.copyRecursively(Path.of("src/test/clients"), directory.path);
		directory.run("npm", "ci", "--ignore-scripts", "--no-audit", "--no-fund");
		return directory;
	}

	/** Run a program, which must succeed, and return the lines of its output. */
	List<String> run(String... command) throws IOException, InterruptedException {
		Path output = Files.createTempFile(this.path, "output", ".log");
		ProcessBuilder builder = new ProcessBuilder(command).directory(this.path.toFile())
			.redirectErrorStream(true)
			.redirectOutput(output.toFile());
		builder.environment().putAll(this.variables);
		Process process = builder.start();
		try {
			boolean succeeded = process.waitFor(10, TimeUnit.MINUTES) && process.exitValue() == 0;
			assertThat(succeeded).withFailMessage("%s failed:%n%s", command[0], Files.readString(output)).isTrue();
			return Files.readAllLines(output);
		}
		finally {
			process.descendants().forEach(ProcessHandle::destroyForcibly);
			process.destroyForcibly();
		}
	}

}
