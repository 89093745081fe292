package io.rpcnet.test;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.test.context.TestExecutionListener;

/**
 * Checks the contracts of the application in each test class that starts it. The first
 * one of them fails, so that a build reports once what has changed.
 */
final class ContractListener implements TestExecutionListener {

	private static final String FAILURE = ContractListener.class.getName();

	/**
	 * The test class that reports each failure. If it runs again, it fails again.
	 */
	private static final Map<String, Class<?>> reporters = new ConcurrentHashMap<>();

	// Before the class, the context would start ahead of containers that it needs
	@Override
	public void prepareTestInstance(TestContext test) {
		if (!test.hasAttribute(FAILURE) && startsApplication(test.getTestClass())
				&& test.getApplicationContext() instanceof ConfigurableApplicationContext context) {
			ExportedContracts exported = ExportedContracts.of(context.getBeanFactory(), test.getTestClass());
			test.setAttribute(FAILURE,
					(exported != null) ? new ContractCheck(exported).run(context.getEnvironment()) : "");
		}
	}

	// A slice starts a part of it. The type itself has annotations of JUnit,
	// which may be absent
	private static boolean startsApplication(Class<?> test) {
		return MergedAnnotations.search(SearchStrategy.TYPE_HIERARCHY)
			.withEnclosingClasses(TestContextAnnotationUtils::searchEnclosingClass)
			.from(test)
			.isPresent("org.springframework.boot.test.context.SpringBootTest");
	}

	// Beside the results of the tests, which stay as they are
	@Override
	public void afterTestClass(TestContext test) {
		if (test.getAttribute(FAILURE) instanceof String failure && !failure.isEmpty()
				&& reporters.computeIfAbsent(failure, (added) -> test.getTestClass()) == test.getTestClass()) {
			printForGradle(failure);
			throw new AssertionError(failure);
		}
	}

	/**
	 * By default, Gradle shows neither the message of a test failure nor what a test logs
	 * or prints to {@code System.err}, but it does forward the standard error of the test
	 * process.
	 */
	private static void printForGradle(String message) {
		if (System.getProperty("org.gradle.test.worker") != null) {
			// Closing this stream would close the standard error of the process
			new PrintStream(new FileOutputStream(FileDescriptor.err), true).println(message);
		}
	}

}
