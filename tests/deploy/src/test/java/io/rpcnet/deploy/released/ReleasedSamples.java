package io.rpcnet.deploy.released;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import io.rpcnet.deploy.support.Programs;
import io.rpcnet.deploy.support.Script;
import io.rpcnet.deploy.support.Script.Result;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The samples and the library of earlier commits.
 */
final class ReleasedSamples {

	/** The latest released commit, or the one that {@code -Dreleased=COMMIT} selects. */
	static final String LATEST = System.getProperty("released", "7d698475");

	/** The last released commit without readiness notices and without a diagnosis. */
	static final String WITHOUT_READINESS = "32807ac3";

	/**
	 * The last released commit without business errors, baggage and method limits, and
	 * with the whole library in one jar.
	 */
	static final String OLDER = "9200900a";

	private static final String BUILD = """
			set -e
			rm -rf "$1.part"
			mkdir -p "$1.part"
			git -C ../.. archive "$2" | tar -x -C "$1.part"
			modules=sample-director,sample-worker
			[ ! -d "$1.part/rpcnet-spring-boot-test" ] || modules=$modules,rpcnet-spring-boot-test
			"$1.part/mvnw" -f "$1.part/pom.xml" -B -ntp -q -Dquick -Dmaven.test.skip=true -Dmaven.repo.local="$3" \\
				-pl $modules -am package 2>&1
			mv "$1.part" "$1"
			""";

	private ReleasedSamples() {
	}

	/**
	 * Build the samples, unless an earlier run did.
	 * @param revision a commit or a tag
	 * @return the directory of the project in which they were built
	 */
	static Path build(String revision) throws Exception {
		Programs.require("git");
		String commit = run("git rev-parse --verify \"$1^{commit}\"", revision).strip();
		Path folder = Path.of("target/released", commit).toAbsolutePath();
		if (!Files.exists(folder)) {
			run(BUILD, folder.toString(), commit, System.getProperty("localRepository"));
		}
		return folder;
	}

	private static String run(String commands, String... arguments) throws Exception {
		List<String> command = new ArrayList<>(List.of("sh", "-c", commands, "sh"));
		command.addAll(List.of(arguments));
		Result result = Script.result(new ProcessBuilder(command).start());
		assertThat(result.status()).as("%s: %s", List.of(arguments), result).isZero();
		return result.out();
	}

}
