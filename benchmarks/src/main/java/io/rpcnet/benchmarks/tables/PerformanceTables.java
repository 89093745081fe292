package io.rpcnet.benchmarks.tables;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Turns what the other commands have measured into the tables of the guide and the
 * README.
 *
 * @since 0.1.0
 */
public final class PerformanceTables {

	static final String GUIDE = "src-docs/src/docs/asciidoc/_performance-tables.adoc";

	private PerformanceTables() {
	}

	/**
	 * Write the tables or compare two runs. The exit status is 1 if there is a problem.
	 * @param arguments the directory with the results and that of the repository, or
	 * {@code --compare} and two files of results
	 * @throws IOException if a file cannot be read or written
	 */
	public static void main(String[] arguments) throws IOException {
		List<String> problems = arguments[0].equals("--compare")
				? ReadmeTable.compare(new Run(Path.of(arguments[1])), new Run(Path.of(arguments[2])))
				: write(Path.of(arguments[0]), Path.of(arguments[1]));
		problems.forEach((problem) -> System.err.println("performance-tables: " + problem));
		System.exit(problems.isEmpty() ? 0 : 1);
	}

	/**
	 * Write the tables. Those whose results are missing or rejected stay as they are.
	 * @return the reasons for which results were rejected
	 */
	static List<String> write(Path results, Path repository) throws IOException {
		List<String> problems = new ArrayList<>(GuideTables.write(results, repository.resolve(GUIDE)));
		Path readme = results.resolve("side-by-side-readme.json");
		if (Files.exists(readme)) {
			problems.addAll(ReadmeTable.write(new Run(readme), repository.resolve("README.md")));
		}
		return problems;
	}

}
