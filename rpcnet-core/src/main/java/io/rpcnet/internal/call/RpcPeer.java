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
 * @param name the name under which its calls are counted, or null if it reports them
 * itself
 * @param verifiedDirector whether this node has attached to the peer, and has verified
 * that its certificate matches the configured host
 * @param hasIssuer whether this node has attached to the peer, which verifies the tokens
 * of users for it
 */
public record RpcPeer(SocketAddress address, @Nullable X509Certificate certificate, Executor loop, @Nullable Name name,
		boolean verifiedDirector, boolean hasIssuer) {

	public RpcPeer(SocketAddress address, @Nullable X509Certificate certificate, Executor loop) {
		this(address, certificate, loop, null, false, false);
	}

	public RpcPeer named(@Nullable Name name) {
		return new RpcPeer(this.address, this.certificate, this.loop, name, this.verifiedDirector, this.hasIssuer);
	}

	public RpcPeer asDirector(boolean verified, boolean hasIssuer) {
		return new RpcPeer(this.address, this.certificate, this.loop, this.name, verified, hasIssuer);
	}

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

	/**
	 * Identifies a caller in statistics.
	 *
	 * @param certificate the name in its certificate, empty without one
	 * @param nodeId the unverified id that it has sent, or null
	 */
	public record Name(String certificate, @Nullable String nodeId) {
	}

}
