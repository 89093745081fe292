package io.rpcnet.benchmarks.harness;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.pkitesting.X509Bundle;
import org.jspecify.annotations.Nullable;

/**
 * A node in a process of its own, which gossips at the same port whenever it is started.
 */
public final class NodeProcess implements AutoCloseable {

	private static final Duration START = Duration.ofSeconds(90);

	private static final Duration STOP = Duration.ofSeconds(60);

	/** The end of what Boot logs when an application is ready. */
	private static final String STARTED = "process running for";

	private static final String DRAINED = "Drained in ";

	private final String label;

	private final List<String> command = new ArrayList<>();

	private final int port;

	private List<String> log = new CopyOnWriteArrayList<>();

	private @Nullable Process process;

	/**
	 * Create a node that does not run.
	 * @param label its label
	 * @param program the arguments of {@code java} that name the application
	 * @param settings its settings, except for label and gossip port
	 * @throws IOException if there is no free port
	 */
	NodeProcess(String label, List<String> program, List<String> settings) throws IOException {
		this.label = label;
		this.port = freePort();
		this.command.addAll(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx256m",
				"-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
		this.command.addAll(program);
		this.command.addAll(settings);
		this.command.addAll(List.of("--rpcnet.node.label=" + label, "--rpcnet.cluster.port=" + this.port));
	}

	public static int freePort() throws IOException {
		try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			return socket.getLocalPort();
		}
	}

	public String label() {
		return this.label;
	}

	String gossipAddress() {
		return "127.0.0.1:" + this.port;
	}

	/**
	 * Start the process, and wait until it listens.
	 * @param seeds through whom to join
	 * @throws Exception if it does not start
	 */
	public void start(String seeds) throws Exception {
		List<String> lines = new CopyOnWriteArrayList<>();
		this.log = lines;
		ProcessBuilder builder = new ProcessBuilder(this.command).redirectErrorStream(true);
		builder.command().add("--rpcnet.cluster.seeds=" + seeds);
		Process started = builder.start();
		builder.command().remove(builder.command().size() - 1);
		this.process = started;
		Thread reader = new Thread(() -> read(started, lines), "reader of " + this.label);
		reader.setDaemon(true);
		reader.start();
		ClusterCalls.await(() -> lines.stream().anyMatch((line) -> line.contains(STARTED)) || !started.isAlive(), START,
				this.label + " to start: " + lines);
		if (!started.isAlive()) {
			throw new IllegalStateException("%s ended while it started: %s".formatted(this.label, lines));
		}
	}

	/**
	 * Count how often the process has said something.
	 * @param text the text
	 * @return in how many lines it is
	 */
	public int said(String text) {
		return (int) this.log.stream().filter((line) -> line.contains(text)).count();
	}

	/**
	 * Find out whether both ports are closed to a certificate.
	 * @param client the certificate
	 * @param authority the authority of the node's own
	 * @throws Exception if one lets it in
	 */
	public void refuses(X509Bundle client, X509Bundle authority) throws Exception {
		SslContext context = SslContextBuilder.forClient()
			.sslProvider(SslProvider.JDK)
			.keyManager(client.getKeyPair().getPrivate(), client.getCertificatePath())
			.trustManager(authority.getCertificate())
			.build();
		for (int listener : List.of(this.port, rpcPort())) {
			if (isLetIn(((JdkSslContext) context).context(), listener)) {
				throw new IllegalStateException("%s lets it in at port %d".formatted(this.label, listener));
			}
		}
	}

	private int rpcPort() {
		String started = "RPC listener started on 127.0.0.1:";
		return this.log.stream()
			.filter((line) -> line.contains(started))
			.mapToInt((line) -> Integer.parseInt(line.substring(line.indexOf(started) + started.length()).strip()))
			.findFirst()
			.orElseThrow();
	}

	private static boolean isLetIn(SSLContext context, int port) {
		try (SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", port)) {
			socket.setSoTimeout(1000);
			socket.startHandshake();
			// With TLS 1.3 the refusal comes behind the handshake
			return socket.getInputStream().read() >= 0;
		}
		catch (SocketTimeoutException ex) {
			return true;
		}
		catch (IOException ex) {
			return false;
		}
	}

	private static void read(Process process, List<String> lines) {
		try (BufferedReader in = process.inputReader(StandardCharsets.UTF_8)) {
			in.lines().forEach(lines::add);
		}
		catch (IOException | UncheckedIOException ex) {
			lines.add(ex.toString());
		}
	}

	/**
	 * Stop the process by SIGTERM.
	 * @return what it said last of its draining
	 * @throws Exception if it does not end, or ends without a word
	 */
	public String stop() throws Exception {
		Process stopped = started();
		// Of a process itself, this would close what it still has to write to
		stopped.toHandle().destroy();
		if (!stopped.waitFor(STOP.toSeconds(), TimeUnit.SECONDS)) {
			throw new IllegalStateException("%s did not end within %d s".formatted(this.label, STOP.toSeconds()));
		}
		List<String> lines = this.log;
		ClusterCalls.await(() -> drained(lines) != null, Duration.ofSeconds(5),
				"what %s says of its draining: %s".formatted(this.label, lines));
		return String.valueOf(drained(lines));
	}

	private Process started() {
		Process started = this.process;
		if (started == null) {
			throw new IllegalStateException(this.label + " does not run");
		}
		return started;
	}

	/**
	 * End the process by SIGKILL.
	 * @throws InterruptedException if the thread is interrupted
	 */
	public void kill() throws InterruptedException {
		started().destroyForcibly().waitFor();
	}

	/**
	 * Stop the process by SIGSTOP, and let it go on by SIGCONT.
	 * @param duration how long it stands still
	 * @throws Exception if a signal cannot be sent
	 */
	public void freeze(Duration duration) throws Exception {
		freeze(started(), duration);
	}

	static void freeze(Process process, Duration duration) throws Exception {
		signal(process, "STOP");
		try {
			TimeUnit.NANOSECONDS.sleep(duration.toNanos());
		}
		finally {
			signal(process, "CONT");
		}
	}

	private static void signal(Process process, String name) throws Exception {
		String pid = Long.toString(process.pid());
		if (new ProcessBuilder("kill", "-s", name, pid).inheritIO().start().waitFor() != 0) {
			throw new IllegalStateException("could not send SIG%s to process %s".formatted(name, pid));
		}
	}

	private static @Nullable String drained(List<String> lines) {
		return lines.stream()
			.filter((line) -> line.contains(DRAINED))
			.map((line) -> line.substring(line.indexOf(DRAINED)))
			.findFirst()
			.orElse(null);
	}

	@Override
	public void close() {
		if (this.process != null) {
			this.process.destroyForcibly();
		}
	}

}
