package io.rpcnet.internal.connection;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Random;
import java.util.Set;

import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.rsocket.frame.FrameHeaderCodec;
import io.rsocket.frame.FrameType;
import io.rsocket.frame.PayloadFrameCodec;
import io.rsocket.frame.RequestResponseFrameCodec;
import io.rsocket.util.ByteBufPayload;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.TestCertificates;
import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.connection.control.Attachment;
import io.rpcnet.internal.frame.RawPeer;
import io.rpcnet.internal.wire.FrameAllocator;
import io.rpcnet.internal.wire.RouteMetadata;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that an attached worker has the limits of a listener. Each attack comes from a
 * director to which it is attached, and the worker must disconnect, attach again, and
 * answer.
 */
@Tag("slow")
class HostileDirectorTests {

	private static final int MAX_SENT = 2000;

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withTls();

	private static final TestCertificates certificates = new TestCertificates();

	private static ServerSocket director;

	private static ConfigurableApplicationContext worker;

	@BeforeAll
	static void start() throws Exception {
		director = certificates.bundle("director")
			.createSslContext()
			.getServerSocketFactory()
			.createServerSocket(0, 50, InetAddress.getLoopbackAddress());
		director.setSoTimeout(60_000);
		worker = nodes.start(Worker.class, nodes.certificate(certificates, certificates.node("node")),
				"--rpcnet.server.max-payload-size=64KB",
				"--rpcnet.node.attach-to=127.0.0.1:" + director.getLocalPort());
	}

	@AfterAll
	static void stop() throws IOException {
		director.close();
	}

	/** Take the worker, as a director does. */
	private static RawPeer attach() throws IOException {
		RawPeer peer = new RawPeer(accept());
		assertThat(Attachment.read(peer.readFrame())).isNotNull();
		peer.send(RawPeer.setup(60_000, ByteBufPayload.create(Unpooled.EMPTY_BUFFER,
				Attachment.Confirmation.of("director", Set.of()).encode())));
		return peer;
	}

	/**
	 * Accept the worker's current connection. On a busy machine, the backlog can contain
	 * earlier connections whose handshake the worker has given up.
	 */
	private static Socket accept() throws IOException {
		while (true) {
			SSLSocket socket = (SSLSocket) director.accept();
			try {
				socket.startHandshake();
				return socket;
			}
			catch (SocketException | SSLException ex) {
				socket.close();
			}
		}
	}

	private static byte[] request(boolean follows, String json) {
		ByteBuf metadata = new RouteMetadata("hostile.Echo.say", 1, PayloadCodecs.JSON).encode("id",
				RouteMetadata.ANY_TIME, Map.of());
		return RawPeer.framed(RequestResponseFrameCodec.encode(FrameAllocator.INSTANCE, 1, follows, metadata,
				Unpooled.copiedBuffer(json, StandardCharsets.UTF_8)));
	}

	private static void send(RawPeer peer, Attack attack) {
		try {
			peer.send(attack.first);
			for (int i = 0; i < MAX_SENT; i++) {
				peer.send(attack.repeated);
			}
		}
		catch (IOException ex) {
			// The worker has closed the connection
		}
	}

	@ParameterizedTest
	@EnumSource
	void workerDisconnectsAndAttachesAgain(Attack attack) throws IOException {
		try (RawPeer peer = attach()) {
			send(peer, attack);
			assertThat(peer.isClosedByPeer()).isTrue();
		}
		try (RawPeer peer = attach()) {
			peer.send(request(false, "\"hi\""));
			assertThat(peer.readAnswer()).isEqualTo("1:\"hi\"");
		}
	}

	/**
	 * What a director sends once, and then again and again.
	 */
	enum Attack {

		GARBAGE(new byte[0], garbage()),

		FRAMES_TOO_LONG(RawPeer.announcement(0xFFFFFF), new byte[1000]),

		FRAGMENTS_WITHOUT_END(request(true, "\""),
				RawPeer.framed(PayloadFrameCodec.encode(FrameAllocator.INSTANCE, 1, true, false, true, null,
						Unpooled.wrappedBuffer(new byte[60_000])))),

		FRAMES_OUT_OF_PLACE(new byte[0], RawPeer
			.framed(FrameHeaderCodec.encode(FrameAllocator.INSTANCE, 0, FrameType.RESUME_OK, 0).writeZero(100)));

		private final byte[] first;

		private final byte[] repeated;

		Attack(byte[] first, byte[] repeated) {
			this.first = first;
			this.repeated = repeated;
		}

		private static byte[] garbage() {
			byte[] bytes = new byte[500];
			new Random(1).nextBytes(bytes);
			return RawPeer.join(RawPeer.announcement(bytes.length), bytes);
		}

	}

	@SpringBootConfiguration
	@EnableAutoConfiguration
	@Import(EchoService.class)
	static class Worker {

	}

	@RpcContract(name = "hostile.Echo")
	interface Echo {

		String say(String text);

	}

	@RpcService
	static class EchoService implements Echo {

		@Override
		public String say(String text) {
			return text;
		}

	}

}
