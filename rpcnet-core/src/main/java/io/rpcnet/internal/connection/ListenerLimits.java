package io.rpcnet.internal.connection;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.frame.FrameLimits;

/**
 * The limits of a listener's connections.
 *
 * @param frames the limits of what one peer may send
 * @param maxConnections the highest number of open connections
 * @param handshakeTimeout the time for the TLS handshake
 * @param setupTimeout the time for SETUP after the handshake
 * @param idleTimeout how long a connection may be idle
 * @param maxConnectionAge the age at which a connection is replaced, or null for no limit
 */
public record ListenerLimits(FrameLimits frames, int maxConnections, Duration handshakeTimeout, Duration setupTimeout,
		Duration idleTimeout, @Nullable Duration maxConnectionAge) {

}
