package io.rpcnet.internal.tls;

import java.io.IOException;
import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.util.concurrent.atomic.AtomicInteger;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;

import org.springframework.boot.ssl.SslBundle;

/**
 * A peer that uses the JDK's TLS over sockets, and resumes its sessions.
 */
public final class ReturningPeer {

	private final AtomicInteger fullHandshakes = new AtomicInteger();

	private final SSLContext context;

	private final String protocol;

	/**
	 * Create a peer.
	 * @param bundle its certificate and trust
	 * @param protocol the only TLS version that it supports
	 * @throws GeneralSecurityException if the JDK cannot use them
	 */
	public ReturningPeer(SslBundle bundle, String protocol) throws GeneralSecurityException {
		this.protocol = protocol;
		this.context = SSLContext.getInstance("TLS");
		TlsMaterial material = TlsMaterial.of(bundle).checking((chain) -> this.fullHandshakes.incrementAndGet());
		this.context.init(material.keys().getKeyManagers(), new TrustManager[] { HandshakeTrustManager.of(material) },
				null);
	}

	/**
	 * Return how often the other side has sent its certificate.
	 * @return the number of handshakes in which no session was resumed
	 */
	public int fullHandshakes() {
		return this.fullHandshakes.get();
	}

	/**
	 * Connect to a listener on loopback.
	 * @param port its port
	 * @return a socket after its handshake, which the listener may still refuse
	 * @throws IOException if the handshake fails
	 */
	public SSLSocket connect(int port) throws IOException {
		SSLSocket socket = (SSLSocket) this.context.getSocketFactory().createSocket("localhost", port);
		socket.setEnabledProtocols(new String[] { this.protocol });
		socket.setTcpNoDelay(true);
		socket.startHandshake();
		return socket;
	}

	/**
	 * Listen on loopback.
	 * @return a socket on a free port, which requires certificates
	 * @throws IOException if the socket cannot be opened
	 */
	public SSLServerSocket listen() throws IOException {
		SSLServerSocket socket = (SSLServerSocket) this.context.getServerSocketFactory()
			.createServerSocket(0, 0, InetAddress.getByName("localhost"));
		socket.setEnabledProtocols(new String[] { this.protocol });
		socket.setNeedClientAuth(true);
		return socket;
	}

}
