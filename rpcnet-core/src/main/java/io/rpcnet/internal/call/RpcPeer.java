package io.rpcnet.internal.call;

import java.net.SocketAddress;
import java.security.cert.X509Certificate;
import java.util.concurrent.Executor;

import org.jspecify.annotations.Nullable;

/**
 * The peer of a connection that was accepted.
 *
 * @param address the address from which it connects
 * @param certificate its verified certificate, or null
 * @param loop the connection's event loop
 */
public record RpcPeer(SocketAddress address, @Nullable X509Certificate certificate, Executor loop) {
}
