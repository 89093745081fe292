package io.rpcnet;

import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.assertj.core.api.Assertions;

/**
 * The Java sources and the documents of all modules.
 */
record Repository(List<Source> sources) {

	static final Path ROOT = Path.of("../..");

	private static final String INTERNAL = "io.rpcnet.internal.";

	private static final Pattern SOURCE = Pattern.compile("(.+)/src/(main|test)/java/(.+)/(\\w+)\\.java");

	private static final Pattern CODE = Pattern.compile("`([^`]+)`");

	static Repository scan() {
		return new Repository(files(ROOT.toFile())
			.map((file) -> SOURCE.matcher(ROOT.relativize(file).toString().replace(File.separatorChar, '/')))
			.filter(Matcher::matches)
			.map((path) -> new Source(path.group(), path.group(1), path.group(2).equals("main"),
					path.group(3).replace('/', '.'), path.group(4)))
			.toList());
	}

	// Skips the output of the build, which other modules change meanwhile
	private static Stream<Path> files(File file) {
		File[] children = file.listFiles((parent, name) -> !name.equals("target") && !name.startsWith("."));
		return (children != null) ? Stream.of(children).flatMap(Repository::files) : Stream.of(file.toPath());
	}

	static String read(String file) {
		return Assertions.contentOf(ROOT.resolve(file).toFile(), StandardCharsets.UTF_8).replace("\r", "");
	}

	/** Return the cells of each row of the table in a section of ARCHITECTURE.md. */
	static List<List<String>> table(String heading) {
		String section = read("ARCHITECTURE.md").split("## " + heading + "\n")[1].split("\n#")[0];
		return section.lines()
			.filter((line) -> line.startsWith("|"))
			.skip(2)
			.map((row) -> List.of(row.substring(1).split("\\|")))
			.toList();
	}

	/** Return the parts of a text that are in backticks. */
	static Stream<String> code(String text) {
		return CODE.matcher(text).results().map((code) -> code.group(1));
	}

	Stream<Source> sourcesOf(String simpleName) {
		return this.sources.stream().filter((source) -> source.name().equals(simpleName));
	}

	boolean hasLocation(String location) {
		return this.sources.stream().anyMatch((source) -> source.isIn(location));
	}

	Set<String> internalPackagesOf(String module) {
		return this.sources.stream()
			.filter((source) -> source.main() && source.isIn(module) && source.packageName().startsWith(INTERNAL))
			.map((source) -> source.packageName().substring(INTERNAL.length()))
			.collect(Collectors.toSet());
	}

	record Source(String file, String module, boolean main, String packageName, String name) {

		/**
		 * Return whether the class is in a module, or in a package without its prefix.
		 */
		boolean isIn(String location) {
			return this.module.equals(location)
					|| List.of(location, "io.rpcnet." + location, INTERNAL + location).contains(this.packageName);
		}

	}

}
