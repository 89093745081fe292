package io.rpcnet.internal.http;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.awaitility.Awaitility;
import org.springframework.util.Assert;

import io.rpcnet.transport.VictimJvm;

import static io.rpcnet.Timeouts.SOON;

/**
 * A {@link WebVictimApplication} in another process, which has a small heap and exits if
 * that is exhausted. Spring Security is not on its classpath.
 */
final class WebVictim implements AutoCloseable {

	static final int MAX_PAYLOAD = 4 * 1024 * 1024;

	static final String SMALL_HEAP = "96m";

	private final Process process;

	private final Path log;

	private volatile int port;

	WebVictim(Server server, Path directory, String... more) throws IOException {
		this(server, SMALL_HEAP, directory, more);
	}

	WebVictim(Server server, String heap, Path directory, String... more) throws IOException {
		this.log = Files.createTempFile(directory, server.name(), ".log");
		List<String> command = VictimJvm.command(WebVictimApplication.class, "-Xmx" + heap,
				"-XX:+ExitOnOutOfMemoryError", "-XX:TieredStopAtLevel=1", "-Dio.netty.leakDetection.level=paranoid");
		command.addAll(List.of("--server.address=127.0.0.1", "--server.port=0", "--rpcnet.server.address=127.0.0.1",
				"--rpcnet.server.port=0", "--rpcnet.server.ssl.enabled=false", "--rpcnet.cluster.enabled=false",
				"--rpcnet.client.timeout=1m", "--rpcnet.http.contracts=f.*", "--rpcnet.http.anonymous=f.Upload",
				"--rpcnet.server.max-payload-size=" + MAX_PAYLOAD + "B"));
		command.addAll(server.arguments);
		for (String argument : more) {
			command.removeIf((other) -> other.startsWith(argument.substring(0, argument.indexOf('=') + 1)));
			command.add(argument);
		}
		this.process = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(this.log.toFile()).start();
	}

	/** Wait until the node has started, and return the port of its web server. */
	int port() {
		Assert.state(this.process.isAlive(), this::log);
		if (this.port == 0) {
			this.port = awaitPort();
		}
		return this.port;
	}

	private int awaitPort() {
		return Awaitility.await()
			.pollDelay(Duration.ZERO)
			.pollInterval(Duration.ofMillis(50))
			.atMost(SOON.multipliedBy(5))
			.until(() -> {
				Assert.state(this.process.isAlive(), this::log);
				return log().lines()
					.filter((line) -> line.startsWith(WebVictimApplication.READY))
					.map((line) -> Integer.valueOf(line.substring(WebVictimApplication.READY.length())))
					.findFirst();
			}, Optional::isPresent)
			.orElseThrow();
	}

	/** Return the argument with which another node joins this one. */
	String seed() {
		port();
		return "--rpcnet.cluster.seeds=" + log().lines()
			.filter((line) -> line.startsWith(WebVictimApplication.SEED))
			.map((line) -> line.substring(line.lastIndexOf(' ') + 1))
			.findFirst()
			.orElseThrow();
	}

	String log() {
		try {
			return Files.readString(this.log);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Return the errors and stack traces of the log, each with the lines around it. */
	String loggedErrors() {
		List<String> lines = log().lines().toList();
		return IntStream.range(0, lines.size())
			.filter((index) -> lines.get(index).contains(" ERROR ") || lines.get(index).contains("\tat "))
			.flatMap((index) -> IntStream.range(Math.max(0, index - 3), Math.min(lines.size(), index + 3)))
			.distinct()
			.mapToObj(lines::get)
			.collect(Collectors.joining("\n"));
	}

	/** Call a method of {@code f.Upload} that returns a number. */
	long read(String method) throws IOException {
		try (RawRequest request = new RawRequest(port(), "f.Upload/v1/" + method, "Content-Length: 0")) {
			return Long.parseLong(request.response().body());
		}
	}

	/** Return the number of platform threads of the node. */
	long threads() throws IOException {
		String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
		try (BufferedReader dump = new ProcessBuilder(jcmd, String.valueOf(this.process.pid()), "Thread.print").start()
			.inputReader()) {
			return dump.lines().filter((line) -> line.contains("java.lang.Thread.State")).count();
		}
	}

	/** Send the head of a call to {@code f.Upload.store}. */
	RawRequest store(String... headers) throws IOException {
		return new RawRequest(port(), "f.Upload/v1/store", headers);
	}

	@Override
	public void close() {
		this.process.destroyForcibly().onExit().join();
	}

	enum Server {

		TOMCAT("--spring.main.web-application-type=servlet"),

		NETTY("--spring.main.web-application-type=reactive", "--spring.autoconfigure.exclude="
				+ "org.springframework.boot.tomcat.autoconfigure.reactive.TomcatReactiveWebServerAutoConfiguration,"
				+ "org.springframework.boot.tomcat.autoconfigure.actuate.web.server."
				+ "TomcatReactiveManagementContextAutoConfiguration");

		private final List<String> arguments;

		Server(String... arguments) {
			this.arguments = List.of(arguments);
		}

	}

}
