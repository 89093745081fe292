package io.rpcnet.deploy.released;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.tools.ToolProvider;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.rpcnet.deploy.support.KeptCluster;
import io.rpcnet.deploy.support.SampleJars;
import io.rpcnet.deploy.support.Script;
import io.rpcnet.deploy.support.Script.Result;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compiles and runs an application whose {@code module-info.java} requires
 * {@code rpcnet.spring.boot.autoconfigure}. As in a Maven build, the required jars are on
 * the module path, and all others on the classpath.
 */
@Tag("released")
class ReleasedModuleIT {

	private static final Path SOURCES = Path.of("src/test/module");

	private static final String AUTOCONFIGURE = "rpcnet-spring-boot-autoconfigure";

	private static final String REQUIRED = "(%s|spring-(boot|boot-autoconfigure|beans|context|core))-\\d.*"
		.formatted(AUTOCONFIGURE);

	@TempDir
	private Path directory;

	@Test
	void classesOfTheLastReleaseRunWithTheCombinedJar() throws Exception {
		Path released = libraries(ReleasedSamples.build(), "released");
		Path classes = compile(released);
		assertThatApplicationWorks(classes, released);
		assertThatApplicationWorks(classes, currentLibraries());
	}

	@Test
	void unchangedSourcesCompileAndRunWithTheCombinedJar() throws Exception {
		Path current = currentLibraries();
		assertThat(assertThatApplicationWorks(compile(current), current))
			.contains("'rpcnet.node.lable' does not exist and has no effect");
	}

	private Path currentLibraries() throws IOException {
		return libraries(Path.of("../.."), "current");
	}

	private Path libraries(Path project, String name) throws IOException {
		Path libraries = this.directory.resolve(name);
		SampleJars.extractLibraries(project, libraries);
		Path combined = SampleJars.combined(project);
		Files.delete(libraries.resolve(SampleJars.ofModule(project, AUTOCONFIGURE).getFileName()));
		Files.copy(combined, libraries.resolve(combined.getFileName()));
		return libraries;
	}

	private Path compile(Path libraries) throws IOException {
		Path classes = this.directory.resolve("classes");
		assertThat(ToolProvider.getSystemJavaCompiler()
			.run(null, null, null, "-proc:none", "-d", classes.toString(), "--module-path", path(libraries, true),
					"-cp", path(libraries, false), SOURCES.resolve("module-info.java").toString(),
					SOURCES.resolve("shop/ShopApplication.java").toString()))
			.isZero();
		return classes;
	}

	private String assertThatApplicationWorks(Path classes, Path libraries) throws Exception {
		ProcessBuilder builder = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
				"--module-path", classes + File.pathSeparator + path(libraries, true), "--add-modules", "ALL-DEFAULT",
				"-cp", path(libraries, false), "--module", "shop/shop.ShopApplication",
				"--spring.main.web-application-type=none", "--rpcnet.dev.enabled=true", "--rpcnet.server.port=0",
				"--rpcnet.cluster.port=0", "--rpcnet.client.timeout=1m", "--rpcnet.node.lable=typo")
			.redirectErrorStream(true);
		builder.environment().putAll(KeptCluster.environment(this.directory));
		Result result = Script.result(builder.start());
		assertThat(result.out()).contains("Price[item=tea, cents=250] from module rpcnet.spring.boot.autoconfigure");
		assertThat(result.status()).as(result.out()).isZero();
		return result.out();
	}

	private static String path(Path libraries, boolean required) throws IOException {
		try (Stream<Path> jars = Files.list(libraries)) {
			return jars.filter((jar) -> jar.getFileName().toString().matches(REQUIRED) == required)
				.map(Path::toString)
				.collect(Collectors.joining(File.pathSeparator));
		}
	}

}
