package io.rpcnet.deploy.support;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A sample as a process whose version changes, while its addresses stay.
 */
public final class UpdatedNode implements AutoCloseable {

	/** A version that is too slow for its calls, and refuses most of them. */
	public static final String FAILS_CALLS = "3-fails-calls";

	/**
	 * A version that refuses the calls of {@link SteadyCalls} before they are counted.
	 */
	public static final String REFUSES_PAYLOADS = "3-refuses-payloads";

	/** A version that lacks a class, so that every call fails. */
	public static final String LACKS_CLASS = "3-lacks-a-class";

	/** A version that ends while it starts. */
	public static final String DOES_NOT_START = "3-does-not-start";

	private final String label;

	private final Path directory;

	private final int rpcPort = FreePorts.next();

	private final int gossipPort = FreePorts.next();

	private final int managementPort = FreePorts.next();

	private volatile Process process;

	/** Kills the running process if the tests are interrupted. */
	private Thread shutdownHook;

	private String version;

	private Path project = Path.of("../..");

	public UpdatedNode(String label, Path directory) {
		this.label = label;
		this.directory = directory;

	}

	/**
	 * Stop the node if it runs, and start it with the samples of another build.
	 * @param built the folder of the project in which they were built
	 */
	public void update(Path built, String newVersion, String seeds) throws Exception {
		this.project = built;
		update(newVersion, seeds);
	}

	/**
	 * Stop the node if it runs, and start it with a version.
	 */
	public void update(String newVersion, String seeds) throws Exception {
		start(newVersion, membership(seeds));
	}

	/**
	 * Start the node with the samples of a build, and with other settings than those of
	 * members.
	 * @param built the directory of the project in which they were built
	 */
	public void start(Path built, List<String> settings) throws Exception {
		this.project = built;
		start("1", settings);
	}

	private void start(String newVersion, List<String> settings) throws Exception {
		close();
		this.version = newVersion;
		List<String> arguments = new ArrayList<>(settings);
		switch (newVersion) {
			case FAILS_CALLS ->
				arguments.addAll(List.of("--sample.slow-share=1", "--rpcnet.server.max-concurrent-requests=1"));
			case REFUSES_PAYLOADS -> arguments.add("--rpcnet.server.max-payload-size=1KB");
			case DOES_NOT_START -> arguments.add("--rpcnet.node.weight=0");
			default -> {
			}
		}
		launch(List.of("-jar", jar().toString(), "--spring.profiles.active=dev",
				"--spring.application.version=" + newVersion), arguments);
	}

	/**
	 * Stop the node if it runs, and start it with another program than a sample.
	 * @param program the arguments of {@code java} that select the program
	 */
	public void startProgram(List<String> program, List<String> settings) throws IOException {
		close();
		launch(program, settings);
	}

	private void launch(List<String> program, List<String> settings) throws IOException {
		List<String> command = new ArrayList<>(program);
		command.add(0, Path.of(System.getProperty("java.home"), "bin", "java").toString());
		command.addAll(List.of("--rpcnet.node.label=" + this.label, "--rpcnet.server.address=127.0.0.1",
				"--rpcnet.server.port=" + this.rpcPort, "--server.address=127.0.0.1",
				"--server.port=" + this.managementPort, "--rpcnet.cluster.port=" + this.gossipPort));
		command.addAll(settings);
		ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true)
			.redirectOutput(Redirect.appendTo(this.directory.resolve(this.label + ".log").toFile()));
		builder.environment().putAll(KeptCluster.environment(this.directory));
		this.process = builder.start();
		this.shutdownHook = new Thread(this.process::destroyForcibly);
		Runtime.getRuntime().addShutdownHook(this.shutdownHook);
	}

	/**
	 * Return the settings of all members.
	 */
	public static List<String> membership(String seeds) {
		return List.of("--rpcnet.cluster.address=127.0.0.1", "--rpcnet.cluster.seeds=" + seeds,
				"--rpcnet.cluster.namespace=update-" + ProcessHandle.current().pid());
	}

	private Path jar() throws IOException {
		Path jar = SampleJars.in(this.project, this.label.replaceAll("-.*", ""));
		return this.version.equals(LACKS_CLASS) ? withoutClass(jar) : jar;
	}

	private Path withoutClass(Path jar) throws IOException {
		Path copy = Files.copy(jar, this.directory.resolve(this.label + ".jar"), StandardCopyOption.REPLACE_EXISTING);
		try (FileSystem content = FileSystems.newFileSystem(copy)) {
			Files.delete(content.getPath("BOOT-INF/classes/io/rpcnet/sample/worker/Words.class"));
		}
		return copy;
	}

	public String label() {
		return this.label;
	}

	public String version() {
		return this.version;
	}

	/** Make the node write a thread dump to its log. */
	public void dumpThreads() throws Exception {
		if (isAlive()) {
			Programs.signal(this.process.pid(), "QUIT");
		}
	}

	public boolean isAlive() {
		return this.process.isAlive();
	}

	public String rpc() {
		return "127.0.0.1:" + this.rpcPort;
	}

	public String gossip() {
		return "127.0.0.1:" + this.gossipPort;
	}

	public String actuator() {
		return "http://127.0.0.1:" + this.managementPort + "/actuator";
	}

	@Override
	public void close() {
		if (this.process != null) {
			try {
				stop();
			}
			finally {
				Runtime.getRuntime().removeShutdownHook(this.shutdownHook);
			}
		}
	}

	private void stop() {
		// Process.onExit() would wait for any process that has since got the same id
		if (isAlive()) {
			this.process.destroy();
			try {
				assertThat(this.process.waitFor(1, TimeUnit.MINUTES)).as("%s has exited", this.label).isTrue();
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
			}
			finally {
				this.process.destroyForcibly();
			}
		}
	}

}
