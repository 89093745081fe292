package io.rpcnet.cli;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.syntax.ArchRuleDefinition;
import com.tngtech.archunit.library.dependencies.SlicesRuleDefinition;
import org.junit.jupiter.api.Test;

/**
 * Tests for the shape of the command.
 */
class CommandArchitectureTests {

	private static final JavaClasses classes = new ClassFileImporter()
		.withImportOption((location) -> location.contains("/rpcnet-cli"))
		.withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
		.importPackages("io.rpcnet");

	@Test
	void needsNothingButTheJdk() {
		ArchRuleDefinition.classes()
			.that()
			.doNotHaveSimpleName("RpcNetJarMode")
			.should()
			.onlyDependOnClassesThat()
			.resideInAnyPackage("java..", "javax..", "com.sun.net.httpserver..", "org.jspecify..", "io.rpcnet..cli..")
			.because("each run starts a JVM, and every application has the command on its classpath")
			.check(classes);
	}

	@Test
	void subpackagesDoNotDependOnCommands() {
		ArchRuleDefinition.noClasses()
			.that()
			.resideInAPackage("io.rpcnet.cli.*..")
			.should()
			.dependOnClassesThat()
			.resideInAPackage("io.rpcnet.cli")
			.check(classes);
	}

	@Test
	void packagesHaveNoCycles() {
		SlicesRuleDefinition.slices().matching("io.rpcnet.cli.(*)..").should().beFreeOfCycles().check(classes);
	}

	@Test
	void jsonKnowsNothingElse() {
		ArchRuleDefinition.classes()
			.that()
			.resideInAPackage("io.rpcnet.cli.json")
			.should()
			.onlyDependOnClassesThat()
			.resideInAnyPackage("java..", "org.jspecify..", "io.rpcnet.cli.json")
			.check(classes);
	}

}
