package io.rpcnet.deploy.released;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.config.Options;
import japicmp.model.AccessModifier;
import japicmp.model.JApiClass;
import japicmp.output.OutputFilter;
import japicmp.output.stdout.StdoutOutputGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.rpcnet.Internal;
import io.rpcnet.deploy.support.SampleJars;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares the public API with that of the released commit, by japicmp:
 * {@code ./mvnw -Preleased verify}. All modules are compared together, because types may
 * move between them.
 */
@Tag("released")
class ReleasedApiIT {

	private static final Path CURRENT = Path.of("../..");

	private static final List<String> MODULES = List.of("rpcnet-api", "rpcnet-core", "rpcnet-spring-boot-autoconfigure",
			"rpcnet-spring-boot-test");

	@Test
	void publicApiIsBinaryAndSourceCompatible() throws Exception {
		List<JApiClass> compared = compare(jars(ReleasedSamples.build(), MODULES),
				jars(CURRENT, MODULES));
		assertThat(compared).extracting(JApiClass::getFullyQualifiedName)
			.contains("io.rpcnet.RpcContext", "io.rpcnet.client.ImportRpcClients", "io.rpcnet.test.WithRpcCaller");
		List<JApiClass> incompatible = incompatible(compared);
		assertThat(incompatible).withFailMessage(() -> report(incompatible)).isEmpty();
	}

	@Test
	void whenPublicTypesAreMissingThenOnlyTheseAreReported() throws Exception {
		List<JApiClass> compared = compare(jars(CURRENT, MODULES), jars(CURRENT, List.of("rpcnet-spring-boot-test")));
		assertThat(report(incompatible(compared))).contains("io.rpcnet.RpcContext",
				"io.rpcnet.client.ImportRpcClients");
		assertThat(incompatible(compared)).extracting(JApiClass::getFullyQualifiedName)
			.doesNotContain("io.rpcnet.CallLabels")
			.noneMatch((name) -> name.startsWith("io.rpcnet.internal."));
	}

	// Earlier commits do not have all modules
	private static List<JApiCmpArchive> jars(Path project, List<String> modules) throws IOException {
		List<JApiCmpArchive> jars = new ArrayList<>();
		for (String module : modules) {
			if (Files.isDirectory(project.resolve(module))) {
				jars.add(new JApiCmpArchive(SampleJars.ofModule(project, module).toFile(), "n.a."));
			}
		}
		return jars;
	}

	private static List<JApiClass> compare(List<JApiCmpArchive> before, List<JApiCmpArchive> after) {
		return new JarArchiveComparator(JarArchiveComparatorOptions.of(options())).compare(before, after);
	}

	private static Options options() {
		Options options = Options.newDefault();
		options.setAccessModifier(AccessModifier.PROTECTED);
		options.addExcludeFromArgument(Optional.of("io.rpcnet.internal;@" + Internal.class.getName()), false);
		// japicmp does not see that this new attribute has a default value
		options.addExcludeFromArgument(Optional.of("io.rpcnet.RpcMethod#name()"), false);
		// Optional dependencies, such as Spring Cloud, are not on the classpath
		options.addIgnoreMissingClassRegularExpression("(?!io\\.rpcnet\\.).*");
		// The classpath has only the current internal classes, which may have moved
		options.addIgnoreMissingClassRegularExpression("io\\.rpcnet\\.internal\\..*");
		options.setOutputOnlyModifications(true);
		return options;
	}

	private static List<JApiClass> incompatible(List<JApiClass> classes) {
		// The comparison includes package-private constructors, and
		// this filter removes them
		List<JApiClass> visible = new ArrayList<>(classes);
		new OutputFilter(options()).filter(visible);
		return visible.stream().filter((type) -> !type.isBinaryCompatible() || !type.isSourceCompatible()).toList();
	}

	private static String report(List<JApiClass> classes) {
		return new StdoutOutputGenerator(options(), new ArrayList<>(classes)).generate();
	}

}
