package io.rpcnet.deploy.demo;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.rpcnet.deploy.support.KeptCluster;
import io.rpcnet.deploy.support.Script;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests {@code ./demo --break}.
 */
@Tag("slow")
class BrokenDemoIT {

	@Test
	void brokenWorkerIsExplained(@TempDir Path directory) throws Exception {
		assertThatDemoExplains(KeptCluster.environment(directory));
	}

	@Test
	void whenMethodLookupTimesOutThenItIsRetried(@TempDir Path directory) throws Exception {
		Path java = Files.createDirectory(directory.resolve("bin")).resolve("java");
		Files.writeString(java, """
				#!/usr/bin/env bash
				if [[ $* == *'--timeout 2s'* ]] && mkdir "$0.shortened" 2>/dev/null; then set -- "${@/#2s/1ms}"; fi
				exec '%s/bin/java' "$@"
				""".formatted(System.getProperty("java.home")));
		assertThat(java.toFile().setExecutable(true)).isTrue();
		Files.createSymbolicLink(java.resolveSibling("javac"),
				Path.of(System.getProperty("java.home"), "bin", "javac"));
		Map<String, String> environment = new HashMap<>(KeptCluster.environment(directory));
		environment.put("JAVA_HOME", directory.toString());
		assertThatDemoExplains(environment);
		assertThat(java.resolveSibling("java.shortened")).exists();
	}

	private static void assertThatDemoExplains(Map<String, String> environment) throws Exception {
		Script.Result result = Script.run(environment, Path.of("../../demo").toAbsolutePath().toString(), "--break",
				"--workers", "2");
		assertThat(result.out()).as(result.err())
			.contains("text.WordCount.count times out on", "worker-2", "Waiting in Database.query(");
		assertThat(result.status()).isZero();
	}

}
