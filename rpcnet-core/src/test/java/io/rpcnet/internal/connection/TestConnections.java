package io.rpcnet.internal.connection;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;

import io.rsocket.RSocket;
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
			Function<String, Mono<RSocket>> connector, Supplier<EventLoops> loops) {
		return new NodeConnections(new NodeDirectory(membership, null),
				(address, member, fixed, trusted) -> connector.apply(address), loops, new AtomicInteger()::addAndGet,
				(label) -> NodeMonitor.NONE, SelectionRules.unrestricted(Balancing.PLAIN));
	}

}
