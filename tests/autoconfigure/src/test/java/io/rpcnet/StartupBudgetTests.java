package io.rpcnet;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that RpcNet defines no more beans and loads no more of its classes at startup
 * than the table below lists. These counts determine its share of the startup time, and
 * can be reproduced on a busy machine. Raise a value only in a commit that says why.
 */
@Tag("slow")
class StartupBudgetTests {

	/** Timers and the version of the JDK change a few classes. */
	private static final double TOLERANCE = 1.03;

	@ParameterizedTest(name = "{0}")
	@CsvSource(delimiter = '|', textBlock = """
			# Application | beans | classes and lambdas
			Unused        |    32 |  222
			OneService    |    82 | 1160
			""")
	void startupStaysWithinItsBudget(String application, int beans, int classes, @TempDir Path directory)
			throws Exception {
		Path loaded = directory.resolve("classes.log");
		List<String> command = new ArrayList<>(List.of(
				Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1",
				"-Xlog:class+load:file=" + loaded.getFileName() + ":none", "-cp", System.getProperty("java.class.path"),
				Unused.class.getName(), getClass().getName() + "$" + application));
		if (application.equals("OneService")) {
			TestCertificates certificates = new TestCertificates();
			Stream
				.concat(Stream.of(certificates.write(directory, "node", certificates.node("localhost"))),
						Stream.of("rpcnet.server.ssl.bundle=node", "rpcnet.server.address=127.0.0.1",
								"rpcnet.server.port=0", "rpcnet.cluster.address=127.0.0.1", "rpcnet.cluster.port=0"))
				.forEach((property) -> command.add("--" + property));
		}
		Process process = new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true).start();
		List<String> output = process.inputReader().lines().toList();
		assertThat(process.waitFor()).as("%s", output).isZero();
		assertThat(own(output, "bean ")).as("beans").hasSizeBetween(1, beans);
		assertThat(own(Files.readAllLines(loaded), "").size()).as("classes").isBetween(1, (int) (classes * TOLERANCE));
	}

	private static List<String> own(List<String> lines, String prefix) {
		return lines.stream()
			.filter((line) -> line.startsWith(prefix + "io.rpcnet.") && !line.contains("StartupBudgetTests"))
			.filter((line) -> !line.contains(".shaded."))
			.toList();
	}

	@EnableAutoConfiguration
	public static class Unused {

		public static void main(String[] arguments) throws ClassNotFoundException {
			new SpringApplicationBuilder(Class.forName(arguments[0])).web(WebApplicationType.NONE).run(arguments);
		}

		// Before the background work that follows the startup
		@EventListener
		void printBeansAndExit(ApplicationStartedEvent started) {
			ConfigurableListableBeanFactory beans = started.getApplicationContext().getBeanFactory();
			for (String name : beans.getBeanDefinitionNames()) {
				BeanDefinition bean = beans.getBeanDefinition(name);
				System.out.printf("bean %s %s%n",
						(bean.getFactoryBeanName() != null) ? bean.getFactoryBeanName() : bean.getBeanClassName(),
						name);
			}
			Runtime.getRuntime().halt(0);
		}

	}

	@Import(Greeter.class)
	static class OneService extends Unused {

	}

	@RpcService
	@RpcContract(name = "budget.Greeter")
	public static class Greeter {

		public String greet(String name) {
			return "Hello " + name;
		}

	}

}
