package io.rpcnet.deploy.released;

import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

import io.rpcnet.deploy.support.Programs;
import io.rpcnet.deploy.support.Script;
import io.rpcnet.deploy.support.Script.Result;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The samples and the library of the last release.
 */
final class ReleasedSamples {

	/** The last release, or the commit or tag that {@code -Dreleased} selects. */
	private static final String COMMIT = System.getProperty("released", "a30a6eb5a");

	private static final String BUILD = """
			set -e
			rm -rf "$1.part"
			mkdir -p "$1.part"
			git -C ../.. archive "$2" | tar -x -C "$1.part"
			"$1.part/mvnw" -f "$1.part/pom.xml" -B -ntp -q -Dquick -Dmaven.test.skip=true -Dmaven.repo.local="$3" \\
				-pl sample-director,sample-worker,rpcnet-spring-boot-test -am package 2>&1
			mv "$1.part" "$1"
			""";

	private ReleasedSamples() {
	}

	/**
	 * Build the samples, unless another test or an earlier run did.
	 * @return the directory of the project in which they were built
	 */
	static Path build() throws Exception {
		Programs.require("git");
		String commit = run("git rev-parse --verify \"$1^{commit}\"", COMMIT).strip();
		Path project = Files.createDirectories(Path.of("target/released")).resolve(commit).toAbsolutePath();
		// Test classes run in several processes at once
		try (FileChannel lock = FileChannel.open(project.resolveSibling("lock"), StandardOpenOption.CREATE,
				StandardOpenOption.WRITE)) {
			lock.lock();
			if (!Files.exists(project)) {
				run(BUILD, project.toString(), commit, System.getProperty("localRepository"));
			}
		}
		return project;
	}

	private static String run(String commands, String... arguments) throws Exception {
		List<String> command = new ArrayList<>(List.of("sh", "-c", commands, "sh"));
		command.addAll(List.of(arguments));
		Result result = Script.result(new ProcessBuilder(command).start());
		assertThat(result.status()).as("%s: %s", List.of(arguments), result).isZero();
		return result.out();
	}

}
