package io.rpcnet.cli;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.syntax.ArchRuleDefinition;
import org.junit.jupiter.api.Test;

/**
 * Tests the dependencies of the CLI. {@code ArchitectureTests} checks its layers.
 */
class CommandArchitectureTests {

	private static final JavaClasses classes = new ClassFileImporter()
		.withImportOption((location) -> location.contains("/rpcnet-cli"))
		.withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
		.importPackages("io.rpcnet");

	@Test
	void needsOnlyTheJdkAndTheLibrariesInItsFile() {
		ArchRuleDefinition.classes()
			.that()
			.doNotHaveSimpleName("RpcNetJarMode")
			.should()
			.onlyDependOnClassesThat()
			.resideInAnyPackage("java..", "javax..", "com.sun.net.httpserver..", "org.jspecify..", "io.rpcnet..cli..",
					"tools.jackson.core..", "org.yaml.snakeyaml.reader", "org.springframework.boot.convert",
					"org.springframework.boot.ssl.pem")
			.because("each run starts a JVM, and every application has the command on its classpath")
			.check(classes);
	}

}
