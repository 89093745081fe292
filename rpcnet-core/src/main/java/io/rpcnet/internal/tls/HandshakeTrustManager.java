package io.rpcnet.internal.tls;

import java.net.Socket;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;

import org.jspecify.annotations.Nullable;

/**
 * Checks the peer's certificate with the trust manager of the bundle and then with the
 * additional checks. Remembers the result until the handshake ends. There is none if a
 * session was resumed, because TLS does not check the certificate then.
 */
final class HandshakeTrustManager extends X509ExtendedTrustManager {

	/** The key exchange algorithm of a server, which is unknown after the handshake. */
	private static final String ANY_EXCHANGE = "UNKNOWN";

	private final X509ExtendedTrustManager trust;

	private final PeerCheck peers;

	private final Map<SSLEngine, Result> results = Collections.synchronizedMap(new WeakHashMap<>());

	private HandshakeTrustManager(X509ExtendedTrustManager trust, PeerCheck peers) {
		this.trust = trust;
		this.peers = peers;
	}

	/**
	 * Return a trust manager that also makes the additional checks. A bundle's own trust
	 * manager is returned as it is if it is not an {@link X509ExtendedTrustManager},
	 * because the JDK compares host names only for such a plain one.
	 */
	static X509TrustManager of(TlsMaterial material) {
		return (material.trust() instanceof X509ExtendedTrustManager extended)
				? new HandshakeTrustManager(extended, material.peers()) : material.trust();
	}

	/**
	 * Return the result of a handshake that has ended, and forget it.
	 * @return the result, or null if the peer's certificate was not checked
	 */
	@Nullable Result forget(SSLEngine engine) {
		return this.results.remove(engine);
	}

	/**
	 * Check a peer after its handshake.
	 * @param chain the peer's certificates; an empty chain, of an anonymous peer, is
	 * accepted
	 * @throws CertificateException if the peer is not trusted any more
	 */
	static void check(X509Certificate[] chain, boolean ofServer, X509TrustManager trust) throws CertificateException {
		if (chain.length > 0 && ofServer) {
			trust.checkServerTrusted(chain, ANY_EXCHANGE);
		}
		else if (chain.length > 0) {
			trust.checkClientTrusted(chain, chain[0].getPublicKey().getAlgorithm());
		}
	}

	/**
	 * Return the peer's certificates after a handshake, its own first; empty for an
	 * anonymous peer.
	 */
	static X509Certificate[] chain(SSLEngine engine) {
		try {
			Certificate[] chain = engine.getSession().getPeerCertificates();
			return Arrays.copyOf(chain, chain.length, X509Certificate[].class);
		}
		catch (SSLPeerUnverifiedException ex) {
			return new X509Certificate[0];
		}
	}

	@Override
	public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
		check(chain, engine, (shown) -> this.trust.checkClientTrusted(shown, type, engine));
	}

	@Override
	public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
		check(chain, engine, (shown) -> {
			try {
				this.trust.checkServerTrusted(shown, type, engine);
			}
			catch (CertificateException ex) {
				throw WrongHostException.isReportedBy(ex.getMessage())
						? new WrongHostException(engine.getPeerHost(), shown[0], ex) : ex;
			}
		});
	}

	private void check(X509Certificate[] chain, SSLEngine engine, PeerCheck check) throws CertificateException {
		try {
			check.check(chain);
			this.peers.check(chain);
			this.results.put(engine, new Result(chain, null));
		}
		catch (CertificateException ex) {
			this.results.put(engine, new Result(chain, ex));
			throw ex;
		}
	}

	@Override
	public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
		this.trust.checkClientTrusted(chain, type, socket);
		this.peers.check(chain);
	}

	@Override
	public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
		this.trust.checkServerTrusted(chain, type, socket);
		this.peers.check(chain);
	}

	@Override
	public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
		this.trust.checkClientTrusted(chain, type);
		this.peers.check(chain);
	}

	@Override
	public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
		this.trust.checkServerTrusted(chain, type);
		this.peers.check(chain);
	}

	@Override
	public X509Certificate[] getAcceptedIssuers() {
		return this.trust.getAcceptedIssuers();
	}

	/**
	 * The result of a check during a handshake.
	 *
	 * @param chain the peer's certificates, its own first
	 * @param rejection why the peer was rejected, or null if it was accepted
	 */
	record Result(X509Certificate[] chain, @Nullable CertificateException rejection) {

	}

}
