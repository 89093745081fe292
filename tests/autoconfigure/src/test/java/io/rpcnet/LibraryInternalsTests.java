package io.rpcnet;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.objenesis.SpringObjenesis;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the table in ARCHITECTURE.md that lists the code which relies on internals of
 * libraries.
 */
class LibraryInternalsTests {

	private static final Repository repository = Repository.scan();

	static Stream<Row> rows() {
		return Repository.table("Code that relies on internals of libraries")
			.stream()
			.map((cells) -> new Row(Repository.code(cells.get(1)).toList(), Repository.code(cells.get(3)).toList()));
	}

	@ParameterizedTest
	@MethodSource("rows")
	void rowNamesExistingClasses(Row row) {
		assertThat(row.classes()).isNotEmpty()
			.allMatch((name) -> repository.sourcesOf(name).anyMatch(Repository.Source::main));
	}

	@ParameterizedTest
	@MethodSource("rows")
	void rowNamesExistingTests(Row row) {
		assertThat(row.tests()).isNotEmpty().allMatch(LibraryInternalsTests::isTest);
	}

	private static boolean isTest(String reference) {
		String[] parts = reference.split("#");
		Pattern method = Pattern.compile("\\n\\tvoid %s\\(".formatted((parts.length > 1) ? parts[1] : "\\w+"));
		return repository.sourcesOf(parts[0])
			.anyMatch((source) -> !source.main() && method.matcher(Repository.read(source.file())).find());
	}

	@Test
	void onlyListedClassesUseInternalsOfLibraries() {
		Stream<String> users = importLibrary().stream()
			.filter((type) -> usesInternalType(type)
					|| type.getAccessesFromSelf().stream().anyMatch(LibraryInternalsTests::reachesInternals))
			.map((type) -> type.getName().replaceAll(".*\\.|\\$.*", ""));
		assertThat(users).isNotEmpty().isSubsetOf(rows().flatMap((row) -> row.classes().stream()).toList());
	}

	// The names of dependencies are enough, and importing them is slow
	private static JavaClasses importLibrary() {
		return ArchConfiguration.withThreadLocalScope((configuration) -> {
			configuration.setResolveMissingDependenciesFromClassPath(false);
			return new ClassFileImporter().withImportOption((location) -> Classpath.isOfRpcNet(location.asURI()))
				.importPackages("io.rpcnet");
		});
	}

	private static boolean usesInternalType(JavaClass type) {
		return type.getDirectDependenciesFromSelf()
			.stream()
			.map((dependency) -> dependency.getTargetClass().getBaseComponentType().getName())
			.anyMatch((name) -> name.matches("(?!io\\.rpcnet).*(\\.(impl|internal)\\..*|[.$]Unsafe)"));
	}

	// Unlike its names, the class of a stack frame can be tested with a public API
	private static boolean reachesInternals(JavaAccess<?> access) {
		JavaClass owner = access.getTargetOwner();
		return access.getName().matches("_(de)?serializationContext") || owner.isEquivalentTo(DirectFieldAccessor.class)
				|| owner.isEquivalentTo(SpringObjenesis.class)
				|| (owner.isEquivalentTo(StackTraceElement.class) && access.getName().matches("get\\w+Name"))
				|| (owner.isEquivalentTo(StackWalker.StackFrame.class)
						&& !access.getName().equals("getDeclaringClass"));
	}

	record Row(List<String> classes, List<String> tests) {
	}

}
