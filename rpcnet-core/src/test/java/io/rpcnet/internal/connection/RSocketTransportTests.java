package io.rpcnet.internal.connection;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;

import io.netty.handler.ssl.ClientAuth;
import io.netty.util.ResourceLeakDetector;
import io.rsocket.Payload;
import io.rsocket.test.TransportTest;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

import io.rpcnet.TestCertificates;
import io.rpcnet.internal.frame.FrameLimits;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.net.LoopAllocator;
import io.rpcnet.internal.tls.TestTls;
import io.rpcnet.internal.tls.TlsContext;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs rsocket-java's tests for transports. Two of them send far less here, because they
 * would take a minute.
 */
@Tag("slow")
class RSocketTransportTests {

	private static final TestCertificates authority = new TestCertificates();

	private static EventLoops loops;

	@BeforeAll
	static void start() {
		loops = new EventLoops("test-transport", 2);
	}

	@AfterAll
	static void stop() {
		loops.close();
	}

	private TransportTest.TransportPair<InetSocketAddress, NettyListener> pair(@Nullable TlsContext ofServer,
			@Nullable TlsContext ofClient) {
		FrameLimits limits = new FrameLimits(0xFFFFFF, 0xFFFFFF, 0xFFFFFF, 100_000, FrameLimits.SERVER);
		return new TransportTest.TransportPair<>(() -> new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
				(address, server, allocator) -> new NettyClientTransport(loops, "127.0.0.1", server.address().getPort(),
						ofClient, null, FrameLimits.ofClient(0xFFFFFF, 0xFFFFFF, 100_000)),
				(address, allocator) -> new NettyServerTransport(loops, address, new ListenerSettings(address, false,
						null, null, ofServer, new ListenerLimits(limits, 10, SOON, SOON, SOON, null), (port) -> {
						}, null)));
	}

	private TransportTest.TransportPair<InetSocketAddress, NettyListener> tls() {
		return pair(tls("server", ClientAuth.REQUIRE), tls("client", ClientAuth.NONE));
	}

	private static TlsContext tls(String name, ClientAuth clientAuth) {
		return TestTls.contexts(authority.bundles(name), name, false).get("The test", "test.ssl", null, clientAuth);
	}

	private abstract static class Transport implements TransportTest {

		private TransportPair<InetSocketAddress, NettyListener> pair;

		abstract TransportPair<InetSocketAddress, NettyListener> connect();

		@BeforeEach
		void open() {
			this.pair = connect();
		}

		@Override
		public void setup() {
			// Do not enable Reactor's operator traces, which are very slow
		}

		@Override
		public void requestChannel200_000() {
			// Not called: the next is in its place
		}

		@Test
		void requestChannelOfManyItems() {
			channel(5000);
		}

		@Override
		public void requestChannel256() {
			// Not called: the next is in its place
		}

		@Test
		void requestChannelsOfManyThreads() {
			Scheduler callers = Schedulers.newBoundedElastic(12, 100, "callers");
			Flux.range(0, 100)
				.flatMap((number) -> Mono.fromRunnable(() -> channel(256)).subscribeOn(callers), 12)
				.blockLast(SOON);
			callers.dispose();
		}

		private void channel(int items) {
			Flux<Payload> answers = getClient().requestChannel(Flux.range(0, items).map(this::createTestPayload));
			assertThat(answers.doOnNext(Payload::release).limitRate(8).count().block(SOON)).isEqualTo(items);
		}

		@Override
		public Duration getTimeout() {
			return SOON;
		}

		@Override
		public TransportPair<InetSocketAddress, NettyListener> getTransportPair() {
			return this.pair;
		}

	}

	@Nested
	class Plain extends Transport {

		@Override
		TransportPair<InetSocketAddress, NettyListener> connect() {
			return pair(null, null);
		}

	}

	/**
	 * Skips the slow tests.
	 */
	@Nested
	class TlsInShort extends Transport {

		@Override
		TransportPair<InetSocketAddress, NettyListener> connect() {
			return tls();
		}

		@Override
		public void requestResponse10_000() {
			// Not called
		}

		@Override
		public void requestStream10_000() {
			// Not called
		}

		@Override
		public void requestChannel20_000() {
			// Not called
		}

		@Override
		void requestChannelsOfManyThreads() {
			// Not called
		}

	}

	@Nested
	class Tls extends Transport {

		@Override
		TransportPair<InetSocketAddress, NettyListener> connect() {
			return tls();
		}

	}

	/**
	 * With the buffers of production, which {@link LoopAllocator} does not use while
	 * Netty looks for leaks.
	 */
	@Nested
	class TlsWithReusedBuffers extends Transport {

		@BeforeAll
		static void reuseBuffers() {
			ResourceLeakDetector.setLevel(ResourceLeakDetector.Level.SIMPLE);
		}

		@AfterAll
		static void detectLeaks() {
			ResourceLeakDetector.setLevel(ResourceLeakDetector.Level.PARANOID);
		}

		@Override
		TransportPair<InetSocketAddress, NettyListener> connect() {
			return tls();
		}

	}

}
