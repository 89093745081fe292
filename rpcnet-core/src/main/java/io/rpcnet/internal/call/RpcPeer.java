package io.rpcnet.internal.call;

import java.net.SocketAddress;
import java.security.cert.X509Certificate;
import java.util.concurrent.Executor;

import javax.net.ssl.SSLPeerUnverifiedException;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import org.jspecify.annotations.Nullable;

/**
 * The peer of a connection that was accepted.
 *
 * @param address the address from which it connects
 * @param certificate its verified certificate, or null
 * @param loop the connection's event loop
 */
public record RpcPeer(SocketAddress address, @Nullable X509Certificate certificate, Executor loop) {
	/**
	 * Return the certificate of a channel whose handshake has ended, or null for none.
	 */
	public static @Nullable X509Certificate certificate(Channel channel) {
		SslHandler handler = channel.pipeline().get(SslHandler.class);
		try {
			return (handler != null) ? (X509Certificate) handler.engine().getSession().getPeerCertificates()[0] : null;
		}
		catch (SSLPeerUnverifiedException ex) {
			// The listener asked for no certificate, or the peer has none
			return null;
		}
	}

}
