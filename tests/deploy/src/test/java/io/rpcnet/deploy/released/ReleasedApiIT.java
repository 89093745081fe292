package io.rpcnet.deploy.released;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.config.Options;
import japicmp.model.AccessModifier;
import japicmp.model.JApiClass;
import japicmp.output.OutputFilter;
import japicmp.output.stdout.StdoutOutputGenerator;
import javassist.bytecode.ClassFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.rpcnet.Internal;
import io.rpcnet.deploy.support.SampleJars;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares the {@link DocumentedApi} of the last release with the current classes, by
 * japicmp: {@code tests/all api}. All modules are compared together, because types may
 * move between them.
 */
@Tag("released")
class ReleasedApiIT {

	private static final List<String> MODULES = List.of("rpcnet-api", "rpcnet-core", "rpcnet-spring-boot-autoconfigure",
			"rpcnet-spring-boot-test");

	private static Path released;

	private static DocumentedApi documented;

	@TempDir
	private Path directory;

	@BeforeAll
	static void buildRelease() throws Exception {
		released = ReleasedSamples.build();
		documented = DocumentedApi.of(released);
	}

	@Test
	void documentedApiIsBinaryAndSourceCompatible() throws Exception {
		List<JApiClass> compared = documented.select(compare(jars(released), jars(Path.of("../.."))));
		assertThat(compared).extracting(JApiClass::getFullyQualifiedName)
			.contains("io.rpcnet.RpcContext", "io.rpcnet.client.ImportRpcClients", "io.rpcnet.test.WithRpcCaller",
					"io.rpcnet.web.RpcProblemAutoConfiguration")
			.doesNotContain("io.rpcnet.CallLabels", "io.rpcnet.cluster.ClusterAutoConfiguration");
		List<JApiClass> incompatible = incompatible(compared);
		assertThat(incompatible).withFailMessage(() -> report(incompatible)).isEmpty();
	}

	@ParameterizedTest
	@CsvSource(textBlock = """
			# Named in the guide, and in Javadoc that it links to
			io.rpcnet.RpcContext, capture
			io.rpcnet.RpcException, <init>
			# Of a type that a documented method returns, and of a subtype of such a type
			io.rpcnet.client.NodeAnswer, failure
			io.rpcnet.cluster.NodeUpdated, previous
			# An enum constant, a record component and a getter that are named nowhere
			io.rpcnet.cluster.NodeRole, PEER
			io.rpcnet.cluster.PartitionBegan, seen
			io.rpcnet.observability.RpcServerObservationContext, getPeer
			""")
	void whenDocumentedMemberIsRemovedThenItIsReported(String type, String member) throws Exception {
		assertThat(incompatibleTypes(documented, compareWithout(type, member))).containsExactly(type);
	}

	@ParameterizedTest
	@CsvSource({ "io.rpcnet.cluster.Node, toBuilder", "io.rpcnet.codec.ErrorProperties, <init>" })
	void whenOtherMemberIsRemovedThenNothingIsReported(String type, String member) throws Exception {
		assertThat(incompatibleTypes(documented, compareWithout(type, member))).isEmpty();
	}

	@Test
	void whenMethodOfALambdaIsRemovedThenItIsReported() throws Exception {
		String type = "io.rpcnet.codec.RpcMapperCustomizer";
		DocumentedApi api = new DocumentedApi("RpcMapperCustomizer money() { return (mapper) -> {}; }");
		assertThat(incompatibleTypes(api, compareWithout(type, "customize"))).containsExactly(type);
	}

	@Test
	void whenDocumentedTypeIsRemovedThenItIsReported() throws Exception {
		List<JApiClass> compared = documented.select(compare(jars(released), List.of()));
		assertThat(report(incompatible(compared))).contains("io.rpcnet.RpcContext", "io.rpcnet.cluster.NodeFailed");
	}

	private static Stream<String> incompatibleTypes(DocumentedApi api, List<JApiClass> compared) {
		return incompatible(api.select(compared)).stream().map(JApiClass::getFullyQualifiedName);
	}

	// Compares the released jars with a copy that lacks one member
	private List<JApiClass> compareWithout(String type, String member) throws IOException {
		String entry = type.replace('.', '/') + ".class";
		Path library = releasedJarWith(entry);
		Path changed = Files.copy(library, this.directory.resolve("changed.jar"));
		try (FileSystem jar = FileSystems.newFileSystem(changed)) {
			Path file = jar.getPath(entry);
			ClassFile code = new ClassFile(new DataInputStream(new ByteArrayInputStream(Files.readAllBytes(file))));
			boolean removed = code.getMethods().removeIf((method) -> method.getName().equals(member))
					|| code.getFields().removeIf((field) -> field.getName().equals(member));
			assertThat(removed).as("%s has %s", type, member).isTrue();
			try (DataOutputStream out = new DataOutputStream(Files.newOutputStream(file))) {
				code.write(out);
			}
		}
		List<Path> before = jars(released);
		return compare(before, before.stream().map((jar) -> jar.equals(library) ? changed : jar).toList());
	}

	private static Path releasedJarWith(String entry) throws IOException {
		for (Path library : jars(released)) {
			try (FileSystem jar = FileSystems.newFileSystem(library)) {
				if (Files.exists(jar.getPath(entry))) {
					return library;
				}
			}
		}
		throw new NoSuchFileException(entry);
	}

	private static List<Path> jars(Path project) throws IOException {
		List<Path> jars = new ArrayList<>();
		for (String module : MODULES) {
			jars.add(SampleJars.ofModule(project, module));
		}
		return jars;
	}

	private static List<JApiClass> compare(List<Path> before, List<Path> after) {
		return new JarArchiveComparator(JarArchiveComparatorOptions.of(options())).compare(archives(before),
				archives(after));
	}

	private static List<JApiCmpArchive> archives(List<Path> jars) {
		return jars.stream().map((jar) -> new JApiCmpArchive(jar.toFile(), "n.a.")).toList();
	}

	private static Options options() {
		Options options = Options.newDefault();
		options.setAccessModifier(AccessModifier.PROTECTED);
		options.addExcludeFromArgument(Optional.of("io.rpcnet.internal;@" + Internal.class.getName()), false);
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
