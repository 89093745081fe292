package io.rpcnet.benchmarks.chaos;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;

import io.rpcnet.benchmarks.harness.ClusterCalls;
import io.rpcnet.benchmarks.harness.NodeProcess;

/**
 * HAProxy in front of directors on this machine, with the configuration of
 * {@code deploy/balancer}.
 */
final class Balancer implements AutoCloseable {

	private static final Duration START = Duration.ofSeconds(30);

	private final int port;

	private final Process process;

	private Balancer(int port, Process process) {
		this.port = port;
		this.process = process;
	}

	/**
	 * Start HAProxy, and wait until it listens.
	 * @param configuration the file in {@code deploy/balancer}
	 * @param directory the folder for the configuration that is used
	 * @param directors the port for calls of each director, and its port for HTTP
	 * @throws Exception if HAProxy does not start
	 */
	static Balancer start(Path configuration, Path directory, Map<Integer, Integer> directors) throws Exception {
		int port = NodeProcess.freePort();
		String servers = directors.entrySet()
			.stream()
			.map((director) -> "\tserver director-%1$d 127.0.0.1:%1$d port %2$d%n".formatted(director.getKey(),
					director.getValue()))
			.collect(Collectors.joining());
		String used = Files.readString(configuration)
			.replaceAll("(?m)^\tserver .*\n", "")
			.replaceAll("(?m)^\tparse-resolv-conf\n", "")
			.replaceAll("bind .*", "bind 127.0.0.1:" + port)
			.replaceAll("fd-hard-limit .*", "maxconn 200")
			.replace(" port 9090", "")
			.replace(" resolvers names init-addr none", "");
		Path file = Files.writeString(directory.resolve("haproxy.cfg"), used + servers);
		Balancer balancer = new Balancer(port,
				new ProcessBuilder("haproxy", "-db", "-f", file.toString()).redirectErrorStream(true)
					.redirectOutput(directory.resolve("haproxy.log").toFile())
					.start());
		Runtime.getRuntime().addShutdownHook(new Thread(balancer::close));
		ClusterCalls.await(() -> balancer.isListening() || !balancer.process.isAlive(), START, "HAProxy to start");
		if (!balancer.process.isAlive()) {
			throw new IllegalStateException("HAProxy has ended: " + Files.readString(directory.resolve("haproxy.log")));
		}
		return balancer;
	}

	private boolean isListening() {
		try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), this.port)) {
			return socket.isConnected();
		}
		catch (IOException ex) {
			return false;
		}
	}

	String address() {
		return "127.0.0.1:" + this.port;
	}

	@Override
	public void close() {
		this.process.destroyForcibly();
	}

}
