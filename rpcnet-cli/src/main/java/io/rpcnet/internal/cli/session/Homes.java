package io.rpcnet.internal.cli.session;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * The directories that may contain {@code .rpcnet}. Shell scripts such as {@code ./demo}
 * use {@code $HOME} and nodes use {@code user.home}, which differ in containers and on
 * build servers.
 *
 * @param directories the directories in the order of preference, at least one
 */
public record Homes(List<Path> directories) {

	public static Homes ofThisUser() {
		return of(System.getenv("HOME"), System.getProperty("user.home", ""));
	}

	static Homes of(@Nullable String variable, String property) {
		return new Homes((variable == null || variable.isEmpty() || variable.equals(property))
				? List.of(Path.of(property)) : List.of(Path.of(variable), Path.of(property)));
	}

	/**
	 * Return the first directory that contains a file, or else the preferred directory.
	 */
	Path containing(String file) {
		return this.directories.stream()
			.filter((directory) -> Files.exists(directory.resolve(file)))
			.findFirst()
			.orElse(this.directories.get(0));
	}

}
