package io.rpcnet.internal.connection;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.rsocket.Closeable;
import io.rsocket.frame.FrameHeaderCodec;
import io.rsocket.frame.FrameType;
import io.rsocket.transport.ServerTransport;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

import io.rpcnet.fuzz.Cost;
import io.rpcnet.fuzz.FuzzTarget;
import io.rpcnet.fuzz.FuzzedApplication;
import io.rpcnet.fuzz.LogWatch;
import io.rpcnet.internal.call.RpcPeer;
import io.rpcnet.internal.connection.control.DrainNotices;
import io.rpcnet.internal.connection.control.ReadinessNotices;
import io.rpcnet.internal.frame.FrameConnection;
import io.rpcnet.internal.frame.FrameLimits;

/**
 * Fuzzes a server connection. The input is what the client sends.
 */
public final class ServerConnectionFuzzTarget {

	static final ListenerLimits LIMITS = new ListenerLimits(
			new FrameLimits(4096, 16 * 1024, 1024, 8, FrameLimits.SERVER), 100, Duration.ofSeconds(5),
			Duration.ofSeconds(5), Duration.ofMinutes(1), null);

	private static final int LENGTH_BYTES = 3;

	private static final int TYPE_SHIFT = 10;

	private static final RpcPeer peer = new RpcPeer(InetSocketAddress.createUnresolved("fuzzer", 1), null,
			Runnable::run);

	private static final ServerTransport.ConnectionAcceptor acceptor = acceptor();

	private static final LogWatch log = LogWatch.begin();

	private ServerConnectionFuzzTarget() {
	}

	private static ServerTransport.ConnectionAcceptor acceptor() {
		VirtualTimeScheduler.getOrSet();
		AtomicReference<ServerTransport.ConnectionAcceptor> acceptor = new AtomicReference<>();
		ConnectionAcceptor application = FuzzedApplication.start().getBean(ConnectionAcceptor.class);
		new ConnectionSetup(application, LIMITS, new DrainNotices(), new ReadinessNotices(), null)
			.bind(new ServerTransport<Closeable>() {

				@Override
				public Mono<Closeable> start(ConnectionAcceptor bound) {
					acceptor.set(bound);
					return Mono.never();
				}

				@Override
				public int maxFrameLength() {
					return LIMITS.frames().maxFrame();
				}

			})
			.subscribe();
		return acceptor.get();
	}

	/**
	 * Load all classes before the first input is timed.
	 */
	public static void fuzzerInitialize() {
		FuzzTarget.SERVER_CONNECTION.replay();
	}

	/**
	 * Process an input.
	 * @param input the input in the format of {@link FuzzedChannel}
	 */
	public static void fuzzerTestOneInput(byte[] input) {
		Cost.check(input, () -> {
			try (FuzzedChannel channel = new FuzzedChannel(LIMITS.frames())) {
				FrameConnection connection = channel.connection();
				acceptor.apply(connection)
					.contextWrite((context) -> context.put(RpcPeer.class, peer).put(FrameConnection.class, connection))
					.subscribe(null, (failure) -> connection.dispose());
				channel.feed(input);
			}
			log.check();
		});
		if (hasFireAndForget(Unpooled.wrappedBuffer(input).skipBytes(Math.min(1, input.length)))) {
			// Its handler continues after the connection is closed
			FuzzedApplication.forgetOpen();
		}
		FuzzedApplication.checkNoneOpen();
	}

	private static boolean hasFireAndForget(ByteBuf in) {
		while (in.readableBytes() >= LENGTH_BYTES + FrameHeaderCodec.size()) {
			int length = in.readUnsignedMedium();
			int type = in.getUnsignedShort(in.readerIndex() + Integer.BYTES) >> TYPE_SHIFT;
			if (type == FrameType.REQUEST_FNF.getEncodedType()) {
				return true;
			}
			in.skipBytes(Math.min(length, in.readableBytes()));
		}
		return false;
	}

}
