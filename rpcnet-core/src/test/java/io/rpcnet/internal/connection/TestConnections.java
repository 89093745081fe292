package io.rpcnet.internal.connection;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;

import io.rsocket.RSocket;
import io.rsocket.util.RSocketProxy;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.internal.balancer.NodeConnections;
import io.rpcnet.internal.balancer.SelectionRules;
import io.rpcnet.internal.balancer.discovery.NodeDirectory;
import io.rpcnet.internal.balancer.strategy.Balancing;
import io.rpcnet.internal.call.NodeMonitor;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.tls.TlsContext;
import io.rpcnet.internal.wire.CallerIntroduction;
import io.rpcnet.internal.wire.ServerIdentity;

/**
 * Opens connections as a client outside of clusters does.
 */
public final class TestConnections {

	private TestConnections() {
	}

	/**
	 * Create a factory.
	 * @param maxPayloadSize the largest payload accepted from a server, in bytes
	 */
	public static RpcConnectionFactory factory(Supplier<EventLoops> loops, Supplier<@Nullable TlsContext> tls,
			String dataMimeType, Duration keepaliveInterval, Duration keepaliveMaxLifetime, int maxPayloadSize) {
		return new RpcConnectionFactory(loops, tls, dataMimeType, keepaliveInterval, keepaliveMaxLifetime,
				RpcConnectionFactory.clientLimits(maxPayloadSize), () -> CallerIntroduction.EXTERNAL);
	}

	/**
	 * Create connections to nodes, without metrics and restrictions.
	 * @param membership the source of nodes, or null
	 * @param connector opens a connection to an address
	 */
	public static NodeConnections toNodes(@Nullable ClusterMembership membership,
			Function<String, Mono<? extends RSocket>> connector, Supplier<EventLoops> loops) {
		return new NodeConnections(new NodeDirectory(membership, null),
				(address, member, fixed, trusted) -> connector.apply(address).map(TestConnections::of), loops,
				new AtomicInteger()::addAndGet, (label) -> NodeMonitor.NONE,
				SelectionRules.unrestricted(Balancing.PLAIN));
	}

	/** Return a connection that sends its requests to a socket, which may be a fake. */
	public static ClientConnection of(RSocket socket) {
		return (socket instanceof ClientConnection real) ? real : new Plain(socket);
	}

	/** A connection without TLS and notices. */
	private static final class Plain extends RSocketProxy implements ClientConnection {

		private final NoticeReader notices = new NoticeReader();

		private Plain(RSocket socket) {
			super(socket);
		}

		@Override
		public List<String> serverNames() {
			return List.of();
		}

		@Override
		public @Nullable ServerIdentity serverIdentity() {
			return null;
		}

		@Override
		public boolean isIpv6() {
			return false;
		}

		@Override
		public boolean lacksToken() {
			return false;
		}

		@Override
		public NoticeReader notices() {
			return this.notices;
		}

		@Override
		public void expire() {
		}

		@Override
		public void watchResponsiveness(ResponsivenessListener listener) {
		}

	}

}
