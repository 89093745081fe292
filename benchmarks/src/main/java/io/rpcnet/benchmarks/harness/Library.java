package io.rpcnet.benchmarks.harness;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
	 * Folders with the classes of other commits, each in a folder named after its commit.
	 */
	private static final String BEFORE = "BENCHMARKS_BEFORE";

	private static final Pattern LIBRARY = Pattern.compile("[^:]*/rpcnet-spring-boot-autoconfigure[^:]*");

	private static final int COMMIT_LENGTH = 8;

	/**
	 * Return the libraries of the commits given by {@code --before}.
	 * @return one for each, in the order in which they were given
	 */
	public static List<Library> before() {
		return Stream.of(System.getenv().getOrDefault(BEFORE, "").split(File.pathSeparator))
			.filter((folder) -> !folder.isEmpty())
			.map((folder) -> before(Path.of(folder)))
			.toList();
	}

	private static Library before(Path classes) {
		String commit = classes.getName(classes.getNameCount() - 2).toString().substring(0, COMMIT_LENGTH);
		return new Library("rpcnet@" + commit,
				LIBRARY.matcher(Jvm.CLASS_PATH).replaceAll(Matcher.quoteReplacement(classes.toString())));
	}

	@Override
	public String toString() {
		return this.label;
	}

}
