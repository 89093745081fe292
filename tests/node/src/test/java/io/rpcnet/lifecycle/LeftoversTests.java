package io.rpcnet.lifecycle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import io.netty.util.concurrent.FastThreadLocal;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;
import reactor.core.scheduler.Schedulers;

import io.rpcnet.NodesExtension;
import io.rpcnet.TestCertificates;
import io.rpcnet.Timeouts;
import io.rpcnet.internal.thread.RpcScheduler;
import io.rpcnet.lifecycle.StoppedApplicationTests.CallingWorker;
import io.rpcnet.lifecycle.StoppedApplicationTests.Stock;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that an application leaves nothing that prevents a checkpoint or keeps a WAR in
 * memory. It runs in a new JVM, because some leftovers come from the first use of a
 * class.
 */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
class LeftoversTests {

	@TempDir
	private Path directory;

	@Test
	void applicationLeavesNoSelectorThreadOrThreadLocal() throws Exception {
		TestCertificates authority = new TestCertificates();
		Stream<String> java = Stream.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx256m",
				"-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"), Program.class.getName(),
				"--rpcnet.server.ssl.bundle=node");
		Stream<String> bundle = Stream.of(authority.write(this.directory, "node")).map((property) -> "--" + property);
		Path log = this.directory.resolve("log");
		Process process = new ProcessBuilder(Stream.concat(java, bundle).toList()).redirectErrorStream(true)
			.redirectOutput(log.toFile())
			.start();
		try {
			process.waitFor(5, TimeUnit.MINUTES);
			assertThat(log).content().contains(Program.PASSED);
		}
		finally {
			process.destroyForcibly();
		}
	}

	/**
	 * Runs the application and checks what it leaves.
	 */
	public static final class Program {

		private static final String PASSED = "Nothing is left";

		private Program() {
		}

		/**
		 * Run the checks.
		 * @param arguments the arguments of the application
		 * @throws IOException if the open files cannot be listed
		 */
		public static void main(String[] arguments) throws IOException {
			Set<Thread> before = Thread.getAllStackTraces().keySet();
			try (NodesExtension nodes = NodesExtension.withTls()) {
				ConfigurableApplicationContext application = nodes.start(CallingWorker.class, arguments);
				application.getBean(Stock.class).find("tea").join();
				application.stop();
				assertThat(openFiles()).noneMatch((file) -> file.startsWith("anon_inode:"));
			}
			assertThat(FastThreadLocal.size()).isZero();
			// As Spring Boot and ThreadExitListener do when a WAR is undeployed
			Schedulers.shutdownNow();
			RpcScheduler.followShutdown();
			Awaitility.await()
				.pollInSameThread()
				.atMost(Timeouts.SOON)
				.untilAsserted(() -> assertThat(Thread.getAllStackTraces().keySet()).isSubsetOf(before));
			System.out.println(PASSED);
		}

		private static List<String> openFiles() throws IOException {
			try (Stream<Path> descriptors = Files.list(Path.of("/proc/self/fd"))) {
				return descriptors.map(Program::target).toList();
			}
		}

		private static String target(Path descriptor) {
			try {
				return Files.readSymbolicLink(descriptor).toString();
			}
			catch (IOException ex) {
				return "closed";
			}
		}

	}

}
