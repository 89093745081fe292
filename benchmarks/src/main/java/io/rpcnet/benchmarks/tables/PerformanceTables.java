package io.rpcnet.benchmarks.tables;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Turns what the other commands have measured into the tables of
 * {@code benchmarks/RESULTS.md}.
 *
 * @since 0.1.0
 */
public final class PerformanceTables {

	static final String RESULTS = "benchmarks/RESULTS.md";

	static final List<Source> SOURCES = List.of(new Source("side-by-side", ResultTables::sideBySide),
			new Source("side-by-side-payloads", ResultTables::payloads),
			new Source("side-by-side-java-tls", ResultTables::javaTls),
			new Source("side-by-side-watching", ResultTables::watching),
			new Source("side-by-side-auto", (run) -> ResultTables.variant(run, "rpcnet-auto")),
			new Source("side-by-side-director", (run) -> ResultTables.variant(run, "rpcnet-forwarded")),
			new Source("side-by-side-platform-threads", ResultTables::blocking),
			new Source("side-by-side-blocking", ResultTables::blocking), new Source("http", ResultTables::http),
			new Source("idle-connections", ResultTables::idleConnections),
			new Source("start-up", ResultTables::startUp), new Source("overload", ResultTables::overload),
			new Source("overload-virtual", ResultTables::overload),
			new Source("overload-styles", ResultTables::handlerStyles), new Source("fairness", ResultTables::fairness));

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
				? RunComparison.compare(new Run(Path.of(arguments[1])), new Run(Path.of(arguments[2])))
				: write(Path.of(arguments[0]), Path.of(arguments[1]));
		problems.forEach((problem) -> System.err.println("performance-tables: " + problem));
		System.exit(problems.isEmpty() ? 0 : 1);
	}

	/**
	 * Write the tables. Those whose results are missing or rejected stay as they are.
	 * @return the reasons for which tables were not written
	 */
	static List<String> write(Path results, Path repository) throws IOException {
		List<String> problems = new ArrayList<>();
		for (Source source : SOURCES) {
			Path json = results.resolve(source.name() + ".json");
			if (Files.exists(json)) {
				problems.addAll(write(source, new Run(json), repository));
			}
		}
		return problems;
	}

	private static List<String> write(Source source, Run run, Path repository) throws IOException {
		String introduction = Files.readString(repository.resolve(RESULTS)).split(MarkedPart.BEGIN, 2)[0];
		String markdown = ResultTables.markdown(run, source.tables().apply(run), introduction);
		if (!run.problems().isEmpty()) {
			return run.problems();
		}
		return source.inResults(repository).replace(markdown, run);
	}

	/**
	 * A file of results, and the tables that show it.
	 *
	 * @param name the name of the file without {@code .json}, and of the marked part
	 * @param tables the tables
	 */
	record Source(String name, Function<Run, List<Table>> tables) {

		MarkedPart inResults(Path repository) {
			return MarkedPart.inMarkdown(repository.resolve(RESULTS), this.name);
		}

	}

}
