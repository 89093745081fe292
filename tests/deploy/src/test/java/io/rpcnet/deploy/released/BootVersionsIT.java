package io.rpcnet.deploy.released;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringBootVersion;
import org.springframework.util.StringUtils;

import io.rpcnet.deploy.released.MixedCluster.Build;
import io.rpcnet.deploy.support.SampleJars;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the samples on Spring Boot 4.1 and 4.2 in one cluster, under load. The
 * {@code tests/boot-4.2} script builds both, and sets {@code boot.baseline} to the
 * directory of the samples on 4.1.
 */
@EnabledIfSystemProperty(named = "boot.baseline", matches = ".+", disabledReason = "Run tests/boot-4.2")
class BootVersionsIT {

	private final Build older = new Build(Path.of(System.getProperty("boot.baseline")), "4.1");

	private final Build newer = new Build(Path.of("../.."), "4.2");

	@Test
	void noCallFailsWhileNodesAreReplacedOneByOneAndBack(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
			throws Exception {
		try (MixedCluster cluster = new MixedCluster(directory)) {
			cluster.start(this.older);
			cluster.replaceWorkersFirst(this.newer);
			cluster.assertThatClientGetsAnswers(this.older);
			// In the same order, so that directors on 4.2 also call workers on 4.1
			cluster.replaceWorkersFirst(this.older);
		}
	}

	@Test
	void testsRunOnTheNewerVersion() {
		assertThat(SpringBootVersion.getVersion()).startsWith("4.2.");
	}

	@ParameterizedTest
	@ValueSource(strings = { "director", "worker" })
	void samplesHaveDifferentVersionsOfBootAndTheSameJarsOfRpcNet(String role) throws IOException {
		Map<String, Long> before = libraries(this.older, role);
		Map<String, Long> after = libraries(this.newer, role);
		assertThat(before.keySet()).anyMatch((name) -> name.startsWith("spring-boot-4.1."));
		assertThat(after.keySet()).anyMatch((name) -> name.startsWith("spring-boot-4.2."));
		List<String> own = before.keySet().stream().filter((name) -> name.startsWith("rpcnet-")).toList();
		assertThat(own).isNotEmpty().allSatisfy((name) -> assertThat(after).containsEntry(name, before.get(name)));
	}

	// The checksum of each library in the jar of a sample, by file name
	private static Map<String, Long> libraries(Build build, String role) throws IOException {
		try (JarFile jar = new JarFile(SampleJars.in(build.project(), role).toFile())) {
			return jar.stream()
				.filter((entry) -> entry.getName().endsWith(".jar"))
				.collect(Collectors.toMap((entry) -> StringUtils.getFilename(entry.getName()), ZipEntry::getCrc));
		}
	}

}
