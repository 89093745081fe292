package io.rpcnet.internal.connection;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

import javax.net.ssl.SSLSocketFactory;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.util.ResourceLeakDetector.Level;
import io.rsocket.Payload;
import io.rsocket.RSocket;
import io.rsocket.util.ByteBufPayload;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import io.rpcnet.TestCertificates;
import io.rpcnet.codec.ValueCodec;
import io.rpcnet.fuzz.FuzzedApplication;
import io.rpcnet.fuzz.FuzzedApplication.Item;
import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.frame.RawPeer;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.tls.TestTls;
import io.rpcnet.internal.tls.TlsContext;
import io.rpcnet.internal.wire.RouteMetadata;
import io.rpcnet.transport.VictimApplication;
import io.rpcnet.transport.VictimApplication.Company;
import io.rpcnet.transport.VictimApplication.Reading;
import io.rpcnet.transport.VictimJvm;

/**
 * A server in another process with mutual TLS, and a client that monitors it.
 */
public final class Victim implements AutoCloseable {

	/**
	 * The node label of a server that is a cluster member.
	 */
	public static final String LABEL = "victim";

	public static final int MAX_REQUESTS = 200;

	public static final int MAX_PAYLOAD = 1024 * 1024;

	static final Duration TIMEOUT = Duration.ofSeconds(3);

	private static final Duration START = Duration.ofMinutes(5);

	private static final List<String> STANDALONE = List.of("--rpcnet.cluster.enabled=false");

	private static final ValueCodec readings = PayloadCodecs.with(List.of()).get(0).value(Reading.class);

	private static final ValueCodec numbers = PayloadCodecs.with(List.of()).get(0).value(long.class);

	private static final ValueCodec companies = PayloadCodecs.with(List.of()).get(0).value(Company.class);

	private static final ValueCodec items = PayloadCodecs.with(List.of()).get(0).value(Item.class);

	private final EventLoops loops = new EventLoops("bystander", 1);

	private final Process process;

	private final Path log;

	private final int port;

	private final TestCertificates authority;

	private final SSLSocketFactory sockets;

	private final RSocket client;

	private Victim(Process process, Path log, TestCertificates authority) {
		this.process = process;
		this.log = log;
		this.authority = authority;
		this.port = Awaitility.await()
			.atMost(START)
			.until(() -> announcedPort(VictimApplication.READY), (port) -> port != null);
		this.sockets = authority.bundle("attacker").createSslContext().getSocketFactory();
		TlsContext tls = TestTls.contexts(authority.bundles("client"), "client", false)
			.getForClient("The attacker", "test.ssl", null, List.of());
		this.client = TestConnections
			.factory(() -> this.loops, () -> tls, PayloadCodecs.CBOR, Duration.ofSeconds(5), Duration.ofSeconds(30),
					MAX_PAYLOAD)
			.connect("127.0.0.1:" + this.port)
			.block(START);
	}

	public static Victim start(Path directory, String... settings) throws IOException {
		return start(directory, Level.PARANOID, STANDALONE, settings);
	}

	/**
	 * Start a server with the buffers of {@code LoopAllocator}, which full leak detection
	 * would turn off.
	 * @param directory the directory for its log
	 * @return the server
	 * @throws IOException if it cannot be started
	 */
	public static Victim startWithProductionBuffers(Path directory) throws IOException {
		return start(directory, Level.SIMPLE, STANDALONE);
	}

	/**
	 * Start a server that is also a cluster member.
	 * @param directory the directory for its log
	 * @return the server, the only member of its cluster
	 * @throws IOException if it cannot be started
	 */
	public static Victim startMember(Path directory) throws IOException {
		return start(directory, Level.PARANOID, List.of("--rpcnet.cluster.address=127.0.0.1", "--rpcnet.cluster.port=0",
				"--rpcnet.node.label=" + LABEL));
	}

	private static Victim start(Path directory, Level leakDetection, List<String> gossip, String... settings)
			throws IOException {
		TestCertificates authority = new TestCertificates();
		// By default, only every fourth full collection frees all garbage
		List<String> command = VictimJvm.command(VictimApplication.class, "-Xmx512m",
				"-XX:MarkSweepAlwaysCompactCount=1", "-Dio.netty.leakDetection.level=" + leakDetection,
				"-Dio.netty.allocator.type=pooled");
		command.addAll(List.of("--rpcnet.server.address=127.0.0.1", "--rpcnet.server.port=0",
				"--rpcnet.server.ssl.bundle=node", "--rpcnet.server.max-requests-per-connection=" + MAX_REQUESTS,
				"--rpcnet.server.max-payload-size=" + MAX_PAYLOAD + "B",
				"--rpcnet.server.max-frame-size=" + 256 * 1024 + "B",
				"--rpcnet.server.handshake-timeout=" + TIMEOUT.toMillis() + "ms",
				"--rpcnet.server.setup-timeout=" + TIMEOUT.toMillis() + "ms"));
		List.of(authority.write(directory, "node")).forEach((property) -> command.add("--" + property));
		command.addAll(gossip);
		command.addAll(List.of(settings));
		Path log = directory.resolve("victim.log");
		Process process = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
		try {
			return new Victim(process, log, authority);
		}
		catch (RuntimeException ex) {
			process.destroyForcibly();
			throw new IllegalStateException(Files.readString(log), ex);
		}
	}

	private @Nullable Integer announcedPort(String announcement) throws IOException {
		return Files.readString(this.log)
			.lines()
			.filter((line) -> line.startsWith(announcement))
			.map((line) -> Integer.valueOf(line.substring(announcement.length())))
			.findFirst()
			.orElse(null);
	}

	/**
	 * Return the gossip port.
	 * @return the port
	 * @throws IOException if the log cannot be read
	 */
	public int gossipPort() throws IOException {
		return Objects.requireNonNull(announcedPort(VictimApplication.GOSSIPS));
	}

	/**
	 * Return the authority whose certificates it trusts.
	 * @return the authority
	 */
	public TestCertificates authority() {
		return this.authority;
	}

	/**
	 * Return its view of the cluster.
	 * @return the nodes, and the number of lost ones
	 */
	public Company company() {
		return (Company) call("f.Vitals.company", companies);
	}

	String log() throws IOException {
		return Files.readString(this.log);
	}

	/**
	 * Return its resource usage after a garbage collection.
	 * @return the usage
	 */
	public Reading read() {
		return (Reading) call("f.Vitals.read", readings);
	}

	public long directMemory() {
		return (long) call("f.Vitals.pinned", numbers);
	}

	public long files() {
		return (long) call("f.Vitals.files", numbers);
	}

	private Object call(String route, ValueCodec codec) {
		return this.client.requestResponse(payload(route, Unpooled.EMPTY_BUFFER))
			.map((answer) -> codec.decode(answer.sliceData()))
			.block(Duration.ofMinutes(1));
	}

	/**
	 * Make a small call, as a well-behaved client does all the time.
	 * @return the response
	 */
	public Mono<Payload> callSmall() {
		return this.client
			.requestResponse(payload(FuzzedApplication.CONTRACT + ".echo", items.encode(Item.of("small"))));
	}

	private static Payload payload(String route, ByteBuf data) {
		return ByteBufPayload.create(data, metadata(route));
	}

	public static ByteBuf metadata(String route) {
		return new RouteMetadata(route, 1, null).encode("0123456789abcdef", RouteMetadata.ANY_TIME, Map.of());
	}

	/**
	 * Connect without TLS.
	 * @return a peer that has sent nothing @throws IOException if it cannot connect
	 */
	public RawPeer connectPlain() throws IOException {
		return new RawPeer(new Socket(InetAddress.getLoopbackAddress(), this.port));
	}

	/**
	 * Connect with a valid certificate.
	 * @return a peer that has sent nothing after its handshake
	 * @throws IOException if it cannot connect
	 */
	public RawPeer connect() throws IOException {
		return RawPeer.connect(this.sockets, this.port);
	}

	/**
	 * Connect and send SETUP.
	 * @return a peer that may send requests
	 * @throws IOException if it cannot connect
	 */
	public RawPeer setUp() throws IOException {
		RawPeer peer = connect();
		peer.send(RawPeer.setup());
		return peer;
	}

	@Override
	public void close() {
		this.client.dispose();
		this.loops.close();
		this.process.destroyForcibly();
		try {
			this.process.waitFor(10, TimeUnit.SECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

}
