package io.rpcnet.deploy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Finds the executable jars that a build has made of the samples.
 */
final class SampleJars {

	private SampleJars() {
	}

	/**
	 * Return the jar of this build.
	 * @param role {@code director} or {@code worker}
	 */
	static Path of(String role) throws IOException {
		return in(Path.of("../.."), role);
	}

	/**
	 * Return the jar of any build.
	 * @param project the folder in which the samples were built
	 * @param role {@code director} or {@code worker}
	 */
	static Path in(Path project, String role) throws IOException {
		String sample = "sample-" + role;
		Path target = project.resolve(sample).resolve("target");
		try (Stream<Path> files = Files.list(target)) {
			return files.filter((file) -> file.getFileName().toString().matches(sample + "-[0-9.]+(-SNAPSHOT)?\\.jar"))
				.findFirst()
				.orElseThrow(() -> new IOException("No jar of the sample is in " + target));
		}
	}

}
