/**
 * Opens, accepts and ends RSocket connections. Open {@link RpcConnectionFactory} first
 * for clients, {@link RSocketRpcServer} for the listener.
 */
@NullMarked
package io.rpcnet.internal.connection;

import org.jspecify.annotations.NullMarked;
