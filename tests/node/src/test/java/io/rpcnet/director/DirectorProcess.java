package io.rpcnet.director;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

import org.awaitility.Awaitility;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

import io.rpcnet.NodesExtension;
import io.rpcnet.client.FixedMembership;
import io.rpcnet.transport.RpcServer;

/**
 * A director in a process of its own, which forwards calls to one worker.
 */
public final class DirectorProcess implements AutoCloseable {

	private static final String READY = "DIRECTOR ADDRESS ";

	private static final Duration START = Duration.ofMinutes(5);

	private final Process process;

	private final Path log;

	private DirectorProcess(Process process, Path log) {
		this.process = process;
		this.log = log;
	}

	/**
	 * Start the director.
	 * @param arguments the contract, the address of the worker that exports it, and then
	 * the command line of the application
	 */
	public static void main(String[] arguments) {
		NodesExtension nodes = NodesExtension.withFixedMembership();
		nodes.membership().join(FixedMembership.node("worker", arguments[1], Map.of(), arguments[0]));
		String address = nodes
			.start(Application.class, "--rpcnet.node.role=director", "--rpcnet.director.forward=" + arguments[0])
			.getBean(RpcServer.class)
			.advertisedAddress();
		System.out.println(READY + address);
	}

	static DirectorProcess start(Path folder, String heap, String contract, String worker) throws IOException {
		Path log = folder.resolve("director.log");
		return new DirectorProcess(
				new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx" + heap,
						"-XX:+UseSerialGC", "-XX:+ExitOnOutOfMemoryError", "-XX:TieredStopAtLevel=1",
						"-Dio.netty.leakDetection.level=paranoid", "-cp", System.getProperty("java.class.path"),
						DirectorProcess.class.getName(), contract, worker)
					.redirectErrorStream(true)
					.redirectOutput(log.toFile())
					.start(),
				log);
	}

	String address() {
		Awaitility.await().atMost(START).until(() -> !this.process.isAlive() || output().contains(READY));
		return output().lines()
			.filter((line) -> line.startsWith(READY))
			.map((line) -> line.substring(READY.length()))
			.findFirst()
			.orElseThrow(() -> new IllegalStateException(output()));
	}

	String output() {
		try {
			return Files.readString(this.log);
		}
		catch (IOException ex) {
			throw new IllegalStateException(ex);
		}
	}

	@Override
	public void close() {
		this.process.destroyForcibly().onExit().join();
	}

	@EnableAutoConfiguration
	static class Application {

	}

}
