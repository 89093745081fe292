package io.rpcnet.internal.connection;

import java.net.InetSocketAddress;
import java.util.function.IntConsumer;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.tls.TlsContext;

/**
 * The validated settings of a listener.
 *
 * @param address the resolved address to bind
 * @param anyPortWhenTaken whether to bind any free port if the given one is in use
 * @param advertisedHost the host that other nodes are told, or null to derive it from the
 * bound address
 * @param advertisedPort the port that other nodes are told, or null for the bound one
 * @param tls the TLS context, or null for plain text
 * @param limits the limits of connections
 * @param onBound receives the port that was bound
 * @param attachments decides about workers that want to be called over their connections,
 * or null to reject them
 */
public record ListenerSettings(InetSocketAddress address, boolean anyPortWhenTaken, @Nullable String advertisedHost,
		@Nullable Integer advertisedPort, @Nullable TlsContext tls, ListenerLimits limits, IntConsumer onBound,
		@Nullable Attachments attachments) {

}
