/**
 * Opens, accepts and ends RSocket connections. Open {@link RpcConnectionFactory} first
 * for clients, {@link RSocketRpcServer} for the listener.
 * <p>
 * A client replaces a connection after about 940 million calls, before RSocket runs out
 * of stream ids. It also does so when the server asks for it at the connection's maximum
 * age, so that certificates are verified again and load balancers can choose a new
 * target. New calls use the new connection, and the old connection closes after its last
 * call, so no call fails or waits.
 * <p>
 * {@link UnresponsivePeerDetector} sends a KEEPALIVE frame if a call is waiting and
 * nothing arrives for half a second. After another second without data, the node is
 * unresponsive until it sends data again, and the client logs both changes at INFO. A
 * slow handler or a slow upload does not make a node unresponsive.
 */
@NullMarked
package io.rpcnet.internal.connection;

import org.jspecify.annotations.NullMarked;
