package io.rpcnet.internal.call;

import java.net.SocketAddress;
import java.security.cert.X509Certificate;
import java.util.concurrent.Executor;

import javax.net.ssl.SSLPeerUnverifiedException;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import org.jspecify.annotations.Nullable;

import io.rpcnet.RpcException;
import io.rpcnet.internal.wire.WireErrors;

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
 * @param link the way on which responses reach it
 */
public record RpcPeer(SocketAddress address, @Nullable X509Certificate certificate, Executor loop, @Nullable Name name,
		boolean verifiedDirector, boolean hasIssuer, Link link) {

	public RpcPeer(SocketAddress address, @Nullable X509Certificate certificate, Executor loop) {
		this(address, certificate, loop, null, false, false, Link.NONE);
	}

	public RpcPeer named(@Nullable Name name) {
		return new RpcPeer(this.address, this.certificate, this.loop, name, this.verifiedDirector, this.hasIssuer,
				this.link);
	}

	public RpcPeer over(Link link) {
		return new RpcPeer(this.address, this.certificate, this.loop, this.name, this.verifiedDirector, this.hasIssuer,
				link);
	}

	public RpcPeer asDirector(boolean verified, boolean hasIssuer) {
		return new RpcPeer(this.address, this.certificate, this.loop, this.name, verified, hasIssuer, this.link);
	}

	/**
	 * Check that there is memory for a response or an item that is sent next.
	 * @throws RpcException if it must be dropped
	 */
	public void requireRoom(ByteBuf response) {
		if (!this.link.admitsResponse(response.readableBytes())) {
			throw WireErrors.droppedResponse(
					"The node has executed the call, but has no memory left for the response, because earlier ones are "
							+ "still unsent: request fewer at a time, or increase its heap.");
		}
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

	/** The connection or HTTP exchange that carries responses. Thread-safe. */
	public interface Link {

		/** A link that sends everything at once. */
		Link NONE = new Link() {
		};

		/** Return the bytes of large responses that wait for the peer to read. */
		default long unsent() {
			return 0;
		}

		/** Return whether there is memory for a response or an item that is sent next. */
		default boolean admitsResponse(int size) {
			return true;
		}

		/** Record that the peer makes one-way calls, whose answers it must receive. */
		default void recordOneWayCall() {
		}

	}

}
