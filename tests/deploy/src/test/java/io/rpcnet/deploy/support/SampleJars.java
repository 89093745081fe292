package io.rpcnet.deploy.support;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

import org.springframework.util.FileSystemUtils;

/**
 * Finds the jars of the samples and other modules in a build.
 */
public final class SampleJars {

	private SampleJars() {
	}

	/**
	 * Return the jar of this build.
	 * @param role {@code director} or {@code worker}
	 */
	public static Path of(String role) throws IOException {
		return in(Path.of("../.."), role);
	}

	/**
	 * Return the jar of any build.
	 * @param project the directory in which the samples were built
	 * @param role {@code director} or {@code worker}
	 */
	public static Path in(Path project, String role) throws IOException {
		return ofModule(project, "sample-" + role);
	}

	/**
	 * Copy the libraries of the sample worker to a directory.
	 * @param project the directory in which the samples were built
	 */
	public static void extractLibraries(Path project, Path directory) throws IOException {
		try (FileSystem jar = FileSystems.newFileSystem(in(project, "worker"))) {
			FileSystemUtils.copyRecursively(jar.getPath("BOOT-INF/lib"), directory);
		}
	}

	/**
	 * Return the jar that contains the whole library.
	 * @param project the directory in which the library was built
	 */
	public static Path combined(Path project) throws IOException {
		Path plain = ofModule(project, "rpcnet-spring-boot-autoconfigure");
		return plain.resolveSibling(plain.getFileName().toString().replace(".jar", "-combined.jar"));
	}

	/**
	 * Return the main jar of any module.
	 * @param project the directory in which the module was built
	 */
	public static Path ofModule(Path project, String module) throws IOException {
		Path target = project.resolve(module).resolve("target");
		try (Stream<Path> files = Files.list(target)) {
			return files.filter((file) -> file.getFileName().toString().matches(module + "-[0-9.]+(-SNAPSHOT)?\\.jar"))
				.findFirst()
				.orElseThrow(() -> new IOException("No jar of " + module + " is in " + target));
		}
	}

}
