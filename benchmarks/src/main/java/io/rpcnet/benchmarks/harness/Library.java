package io.rpcnet.benchmarks.harness;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The library of this starter, as of one commit.
 *
 * @param label its name in the table
 * @param classPath the class path of JVMs that use it
 */
public record Library(String label, String classPath) {

	public static final Library CURRENT = new Library("rpcnet", Jvm.CLASS_PATH);

	/**
	 * The directories with the modules of other commits. The parent of each is named
	 * after its commit.
	 */
	private static final String BEFORE = "BENCHMARKS_BEFORE";

	/** A library module on the classpath, as a jar or a directory of classes. */
	private static final Pattern MODULE = Pattern
		.compile("/rpcnet-(api|core|spring-boot-autoconfigure)(-[^/]+\\.jar|/target/classes/?)$");

	private static final int COMMIT_LENGTH = 8;

	/**
	 * Return the libraries of the commits given by {@code --before}.
	 * @return one for each, in the order in which they were given
	 */
	public static List<Library> before() {
		return CURRENT.earlier();
	}

	/**
	 * Return this class path with the library of each commit given by {@code --before}.
	 * @return one for each, whose label ends with its commit
	 */
	public List<Library> earlier() {
		return Stream.of(System.getenv().getOrDefault(BEFORE, "").split(File.pathSeparator))
			.filter((folder) -> !folder.isEmpty())
			.map((folder) -> at(Path.of(folder)))
			.toList();
	}

	private Library at(Path directory) {
		String commit = directory.getName(directory.getNameCount() - 2).toString().substring(0, COMMIT_LENGTH);
		Stream<String> others = Stream.of(this.classPath.split(File.pathSeparator))
			.filter((entry) -> !MODULE.matcher(entry).find());
		try (Stream<Path> modules = Files.list(directory)) {
			return new Library(this.label + "@" + commit, Stream.concat(modules.map(Path::toString).sorted(), others)
				.collect(Collectors.joining(File.pathSeparator)));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	@Override
	public String toString() {
		return this.label;
	}

}
