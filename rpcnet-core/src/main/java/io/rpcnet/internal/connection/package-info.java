/**
 * Opens, accepts and ends RSocket connections. Open {@link RpcConnectionFactory} first
 * for clients, {@link RSocketRpcServer} for the listener.
 * <p>
 * The Javadoc of {@code io.rpcnet.transport} describes their replacement, and the probe
 * of {@link UnresponsivePeerDetector}.
 */
@NullMarked
package io.rpcnet.internal.connection;

import org.jspecify.annotations.NullMarked;
